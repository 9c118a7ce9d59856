/** What a cutover needs of the database that receives the rows, besides their first delivery. */
import type { Side } from '../cutover/flip.ts';
import type { Catalog } from '../delta/reverse/unmigrated.ts';
import type { Batch, DeliveryPort, MirrorTable, Problem, ReadBack, Reference } from './port.ts';

/** A foreign key whose action changes its child's rows, for which MySQL fires no trigger. */
export type Cascade = Reference & { onDelete?: 'delete' | 'update'; onUpdate: boolean };

/** Whether the target takes users' writes. */
export type Gate = {
  run: string;
  /** `switched` lasts until a back-out has returned the users' writes. Only then may rows be pushed again. */
  phase: 'loading' | 'switched' | 'rolled-back';
  /** How much longer writes are refused. */
  closedForMs: number;
  /** The number of the last push. Staging has the same, unless one of them was restored. */
  pushes: number;
  /** The tables whose writes are logged with their keys. */
  followed: string[];
  cascades: Cascade[];
};

/** `rekey`: a key or a referenced column has changed. `all`: any row of the table may have. */
export type Write = { table: string; key: string; op: 'put' | 'delete' | 'rekey' | 'all' };

/** All touched rows are deleted before any is inserted, so that two may exchange a unique value. */
export type Push = {
  number: number;
  removed: AsyncIterable<{ table: string; keys: Batch }>;
  added: AsyncIterable<{ table: string; entry: string; rows: Batch }> | [];
};

/** The users' writes and the tables, as of one snapshot. */
export type Writes = {
  log: () => AsyncIterable<Write[]>;
  /** Returns the rows that exist. The ledger learns their state, except for the keys in `unlisted`. */
  take: (table: MirrorTable, keys: Batch, unlisted: ReadonlySet<string>) => Promise<Batch>;
};

export type CutoverPort = {
  /** Undefined unless this run has the gate. */
  gate: () => Promise<Gate | undefined>;
  /** Refuses users' writes from now on. Returns the run that keeps it from that, unless it is among the `replaced`. */
  fence: (followed: readonly string[], replaced: readonly string[]) => Promise<string | undefined>;
  /** Creates missing triggers again, and logs a write of the kind `all` for their tables. */
  repair: () => Promise<void>;
  /** The tables with logged writes. */
  logged: () => Promise<string[]>;
  forgetLog: () => Promise<void>;
  /** Removes the gate, the log and their triggers. After a rollback, a freeze takes their place. */
  release: () => Promise<void>;

  /** One transaction, which commits only if the rows read back as they were sent. */
  push: (push: Push) => Promise<Problem[]>;
  /** The log forgets what `work` has read, once that returns. */
  withWrites: (work: (writes: Writes) => Promise<void>) => Promise<void>;
  /** Leaves out the writes that are still in the log. `unsure`: tables that those may have changed unseen. */
  readBack: () => Promise<{ tables: ReadBack[]; unsure: string[] }>;
  /** By table, a text that changes with its columns. */
  definitions: (tables: readonly string[]) => Promise<Record<string, string>>;
  orphans: (references: readonly Reference[]) => Promise<Problem[]>;

  side: (alias: string) => Promise<Side>;
  hasSwitched: () => Promise<boolean>;
  /** Opens the gate and names the target as in service, atomically. */
  switchOver: (alias: string, fence: number) => Promise<void>;
  undoSwitchOver: (alias: string, fence: number) => Promise<void>;
  /** Waits for the transactions that have written. Without a limit, it stays closed. */
  close: (limitMs?: number) => Promise<void>;
  reopen: () => Promise<void>;
  /** Ends a back-out. */
  resumeLoading: () => Promise<void>;
  /** Keeps the gate closed and names the source, atomically. Returns false and does neither if it has reopened. */
  switchBack: (alias: string, fence: number) => Promise<boolean>;
};

export type TargetPort = DeliveryPort & {
  cutover: (run: string) => CutoverPort;
  catalog: () => Promise<Catalog>;
};

/** A freeze counts as expired this long before its limit. */
export const expiryMarginMs = 1_000;

/** The tables that an action on `table` can reach, through any number of cascades. */
export const reachedFrom = (cascades: readonly Cascade[], table: string): Set<string> => {
  const reached = new Set(cascades.flatMap((one) => (one.table === table ? one.child : [])));
  for (const parent of reached) for (const one of cascades) if (one.table === parent) reached.add(one.child);
  return reached;
};
