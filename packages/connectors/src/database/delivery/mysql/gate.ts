/**
 * The gate is one row that every table's triggers read, so closing and opening it takes no DDL and no metadata lock. A writer
 * holds a shared lock on it, and an update therefore waits for exactly the transactions that have written.
 */
import { explained } from '@perennial/domain/delivery/migration/message';
import { CodedError } from '@perennial/messages/coded-error';
import { openTransactions } from '../../cutover/freeze-mysql.ts';
import { type CutoverPort, expiryMarginMs, type Gate } from '../cutover-port.ts';
import { unlessAbsent } from './ledger.ts';
import { hasCode, type Session } from './session.ts';
import { quoted } from './values.ts';

/** `closed_until` is in epoch seconds, by the server's clock. */
export const gateColumns = `id tinyint PRIMARY KEY, run varchar(255) NOT NULL, phase varchar(20) NOT NULL, closed_until double NOT NULL,
  pushes bigint NOT NULL DEFAULT 0, details longtext NOT NULL`;

export const forever = '1e15';

/** Unlike NOW(), it is read after the wait for the row's lock. */
const serverSeconds = 'UNIX_TIMESTAMP(SYSDATE(3))';
const lockWaitSeconds = 20;
const deadlockRetries = 20;

/** Of whichever run has it. */
export const readGate = async ({ query }: Session): Promise<Gate | undefined> => {
  const [row] = await unlessAbsent(
    query(`SELECT run, phase, closed_until - ${serverSeconds}, pushes, details FROM perennial_gate`),
  );
  if (!row) return undefined;
  const [run, phase, seconds, pushes, details] = row;
  const closedForMs = Math.max(0, Number(seconds) * 1_000);
  return { ...JSON.parse(details ?? ''), run, phase, closedForMs, pushes: Number(pushes) };
};

/** The runs that have put this database in service. */
export const switchedRuns = async ({ query }: Session): Promise<string[]> =>
  (await unlessAbsent(query("SELECT run FROM perennial_alias WHERE side = 'target'"))).flat().map(String);

/** A writer that already holds the gate may wait for a row of one that is queued behind us. The server then ends our wait. */
const updateGate = async ({ query, client, database }: Session, sql: string): Promise<void> => {
  await query(`SET innodb_lock_wait_timeout = ${lockWaitSeconds}`);
  for (let retries = deadlockRetries; ; retries -= 1)
    try {
      await unlessAbsent(query(sql));
      return;
    } catch (error) {
      if (!hasCode(error, 'ER_LOCK_DEADLOCK', 'ER_LOCK_WAIT_TIMEOUT')) throw error;
      if (hasCode(error, 'ER_LOCK_DEADLOCK') && retries > 0) continue;
      const sessions = (await openTransactions(client)).slice(0, 5).join(', ') || '?';
      throw new CodedError(explained('freeze.tableBusy', { table: `${database}.*`, sessions }));
    }
};

type GateMethods = Pick<
  CutoverPort,
  | 'gate'
  | 'side'
  | 'hasSwitched'
  | 'switchOver'
  | 'undoSwitchOver'
  | 'close'
  | 'reopen'
  | 'resumeLoading'
  | 'switchBack'
>;

export const gateMethods = (session: Session, run: string): GateMethods => {
  const { query } = session;
  const isOurs = `g.id = 1 AND g.run = ${quoted(run)}`;
  const gate = async (): Promise<Gate | undefined> => {
    const found = await readGate(session);
    return found?.run === run ? found : undefined;
  };
  const change = (set: string): Promise<void> =>
    updateGate(session, `UPDATE perennial_gate g SET ${set} WHERE ${isOurs} AND g.phase = 'switched'`);
  const aliasSet = (side: string, fence: number): string =>
    `a.side = '${side}', a.run = ${quoted(run)}, a.fence = ${fence}`;
  /** One statement, so that a stalled link cannot leave the gate locked. */
  const changeBoth = async (alias: string, set: string, condition: string): Promise<void> => {
    await query(
      `INSERT IGNORE INTO perennial_alias (name, side, run, fence) VALUES (${quoted(alias)}, 'source', ${quoted(run)}, 0)`,
    );
    await updateGate(
      session,
      `UPDATE perennial_gate g, perennial_alias a SET ${set} WHERE ${isOurs} AND a.name = ${quoted(alias)} AND ${condition}`,
    );
  };
  return {
    gate,
    async side(alias) {
      const [row] = await unlessAbsent(
        query(`SELECT side FROM perennial_alias WHERE name = ${quoted(alias)}`),
      );
      return row?.[0] === 'target' ? 'target' : 'source';
    },
    hasSwitched: async () => (await switchedRuns(session)).includes(run),
    async switchOver(alias, fence) {
      await changeBoth(
        alias,
        `g.phase = 'switched', g.closed_until = 0, ${aliasSet('target', fence)}`,
        "g.phase = 'loading'",
      );
      if ((await gate())?.phase !== 'switched') throw new CodedError(explained('deliver.outOfStep', {}));
    },
    undoSwitchOver: async (alias, fence) =>
      void (await unlessAbsent(
        query(`UPDATE perennial_alias a SET ${aliasSet('source', fence)} WHERE a.name = ${quoted(alias)}`),
      )),
    close: (limitMs) =>
      change(
        `g.closed_until = ${limitMs === undefined ? forever : `UNIX_TIMESTAMP(NOW(3)) + ${limitMs / 1_000}`}`,
      ),
    reopen: () => change('g.closed_until = 0'),
    resumeLoading: () => change(`g.phase = 'loading', g.closed_until = ${forever}`),
    async switchBack(alias, fence) {
      await changeBoth(
        alias,
        `g.phase = 'rolled-back', g.closed_until = ${forever}, ${aliasSet('source', fence)}`,
        `g.closed_until > ${serverSeconds} + ${expiryMarginMs / 1_000}`,
      );
      return (await gate())?.phase === 'rolled-back';
    },
  };
};
