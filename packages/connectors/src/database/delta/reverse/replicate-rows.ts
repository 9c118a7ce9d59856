/** Replicates rows from the new system to the old one in a single transaction. */

import type { NewRow, ReverseOutcome } from '@perennial/domain/delivery/migration/back/rules';
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import { inTable } from '../../load/refusal.ts';
import { settleEntries } from '../quarantine.ts';
import { type Noted, recordWrites } from './later-writes.ts';
import { newRowsOf } from './new-rows.ts';
import { type OldRow, type OldSide, oldRowsOf } from './old-rows.ts';
import type { OldSystem } from './old-system.ts';
import type { Operation, Refusal } from './operation.ts';
import { json, type ReverseTable, type Touched } from './reverse-table.ts';

export type ReplicateRows = OldSide & {
  old: OldSystem;
  /** The new system's schema. */
  schema: string;
};

export type TouchedTable = { table: ReverseTable; rows: readonly Touched[] };

type Work = TouchedTable & { now: Map<string, NewRow>; olds: Map<string, OldRow> };
/** The row an operation is for. */
type Of = { work: Work; key: readonly string[] };
type Verdict = { reasons: readonly Rejection[]; held: boolean };

const readBothSides = async (job: ReplicateRows, { table, rows }: TouchedTable): Promise<Work> => {
  await job.old.probe(table.spec.table);
  const now = await newRowsOf(
    job.ledger,
    job.schema,
    table,
    rows.map(({ key }) => key),
  );
  return { table, rows, now, olds: await oldRowsOf(job, table, rows, now) };
};

const outcomeOf = ({ table, now, olds }: Work, key: string): ReverseOutcome | undefined => {
  const row = now.get(key);
  return row && table.mapper.put(olds.get(key)?.row, row);
};

const operationsOf = (
  work: Work,
  verdicts: Map<string, Verdict>,
): { drops: Operation<Of>[]; puts: Operation<Of>[] } => {
  const { table, rows, olds } = work;
  const drops: Operation<Of>[] = [];
  const puts: Operation<Of>[] = [];
  for (const { key } of rows) {
    const name = json(key);
    const old = olds.get(name);
    const outcome = outcomeOf(work, name);
    const head = { of: { work, key }, table: table.spec.table };
    const by = old && { columns: table.spec.key, values: old.key, unique: table.unique };
    verdicts.set(name, { reasons: [], held: false });
    if (outcome?.kind === 'refused') verdicts.set(name, { reasons: outcome.rejections, held: true });
    else if (outcome !== undefined) {
      const reasons = outcome.left.map((column) => ({
        rule: 'irreversible',
        column,
        ...msg('row.staysInTarget'),
      }));
      verdicts.set(name, { reasons, held: false });
      if (outcome.kind === 'write')
        puts.push(
          by === undefined
            ? { ...head, kind: 'insert', values: outcome.values }
            : { ...head, kind: 'update', key: by, values: outcome.values },
        );
    } else if (by !== undefined && old?.held.length === 0) drops.push({ ...head, kind: 'drop', key: by });
  }
  return { drops, puts };
};

/**
 * A changed key is captured as a deletion and an insertion. If the old row has children and a unique value that the new one
 * keeps, both are refused, and the row is updated in place instead. Returns the refusals that remain.
 */
const applyWithMoves = async (
  old: OldSystem,
  operations: readonly Operation<Of>[],
): Promise<Refusal<Of>[]> => {
  const refused = await old.apply(operations);
  const failed = new Set(refused.map(({ of }) => of));
  const left = operations.filter(({ of }) => failed.has(of));
  const marksOf = ({ table }: Work, cellOf: (column: string) => unknown): string[] =>
    table.uniques.flatMap((columns, i) => {
      const values = columns.map(cellOf);
      return values.every((value) => typeof value === 'string')
        ? [JSON.stringify([table.name, i, values])]
        : [];
    });
  const holders = new Map(
    left.flatMap((drop) => {
      if (drop.kind !== 'drop') return [];
      const { work, key } = drop.of;
      const row = work.olds.get(json(key))?.row;
      return marksOf(work, (column) => row?.[work.table.spec.columns.indexOf(column)]).map(
        (mark) => [mark, drop] as const,
      );
    }),
  );
  const moves = left.flatMap((put) => {
    if (put.kind !== 'insert') return [];
    const [drop] = marksOf(put.of.work, (column) => put.values.get(column)).flatMap(
      (mark) => holders.get(mark) ?? [],
    );
    return drop ? [{ drop, update: { ...put, kind: 'update' as const, key: drop.key } }] : [];
  });
  if (moves.length === 0) return refused;
  const unmoved = new Set((await old.apply(moves.map(({ update }) => update))).map(({ of }) => of));
  const moved = new Set(
    moves.flatMap(({ drop, update }) => (unmoved.has(update.of) ? [] : [drop.of, update.of])),
  );
  return refused.filter(({ of }) => !moved.has(of));
};

/** Reads written rows back, since the old system may round, truncate or alter them with triggers. */
const checked = async (
  job: ReplicateRows,
  work: Work,
  written: readonly Touched[],
): Promise<Map<string, Verdict>> => {
  const { table, now } = work;
  const olds = await oldRowsOf(job, table, written, now);
  const found = new Map<string, Verdict>();
  for (const { key } of written) {
    const row = now.get(json(key));
    const outcome = row && table.mapper.put(olds.get(json(key))?.row, row);
    if (outcome === undefined || outcome.kind === 'same') continue;
    const columns = outcome.kind === 'write' ? [...outcome.values.keys()].join(', ') : '';
    const changed = {
      rule: 'back.changed',
      ...msg('row.alteredBySource', { columns }),
    };
    found.set(json(key), { reasons: outcome.kind === 'write' ? [changed] : outcome.rejections, held: true });
  }
  return found;
};

/** Writes parents before children, and deletes them after. */
export const replicateRows = async (job: ReplicateRows, touched: readonly TouchedTable[]): Promise<void> => {
  const works: Work[] = [];
  for (const one of touched) if (one.rows.length > 0) works.push(await readBothSides(job, one));
  if (works.length === 0) return;
  const verdicts = new Map(works.map((work) => [work, new Map<string, Verdict>()]));
  const operations = works.map((work) => operationsOf(work, verdicts.get(work) ?? new Map()));
  const refused = await applyWithMoves(job.old, [
    ...operations.toReversed().flatMap(({ drops }) => drops),
    ...operations.flatMap(({ puts }) => puts),
  ]);
  for (const { of, code, ...text } of refused)
    verdicts.get(of.work)?.set(json(of.key), {
      reasons: [{ rule: `source.${code}`, ...inTable(of.work.table.spec.table, text) }],
      held: true,
    });
  for (const [i, work] of works.entries()) {
    const own = verdicts.get(work) ?? new Map<string, Verdict>();
    const put = new Set(operations[i]?.puts.map(({ of }) => json(of.key)));
    const written = work.rows.filter(({ key }) => put.has(json(key)) && own.get(json(key))?.held === false);
    for (const [key, verdict] of await checked(job, work, written)) own.set(key, verdict);
    const { mapper, main } = work.table;
    const needsPlaces = mapper.key.noted.length > main.key.length;
    const notes = work.rows.map(({ key, noted }): Noted => {
      const { held: stays = false, reasons = [] } = own.get(json(key)) ?? {};
      return { key, reasons, state: stays ? 'held' : 'carried', places: needsPlaces ? noted : [] };
    });
    const of = { run: job.run, name: work.table.name };
    await recordWrites(job.ledger, of, notes);
    // A quarantined row that now exists in both systems no longer belongs in quarantine.
    const taken = notes.flatMap(({ key, state }) =>
      state === 'carried' && work.now.has(json(key)) ? (work.olds.get(json(key))?.held ?? []) : [],
    );
    await settleEntries(job.ledger, of, taken, 'it was written in the new system, and carried back');
  }
};
