/** Carries the numbers that one system has issued over to the other, so that neither issues one a second time. */

import { type Issued, readCounters, setSequences } from '@perennial/connectors/database/cutover/sequences';
import { postgresSequences } from '@perennial/connectors/database/cutover/standalone-sequences';
import type { Counter } from '@perennial/connectors/database/ports';
import { ident, qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { columnKey, copiedColumns } from '@perennial/domain/delivery/migration/coverage/sequences';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { OpenRun } from './run-context.ts';

/** The counters of one side, under the names that their columns have on the side `into`. */
const carried = (plan: Plan, counters: readonly Counter[], into: 'source' | 'target'): Counter[] => {
  const byColumn = new Map(counters.map((counter) => [columnKey(counter), counter]));
  return copiedColumns(plan).flatMap((pair) => {
    const counter = byColumn.get(columnKey(into === 'target' ? pair.source : pair.target));
    return counter ? [{ ...counter, ...pair[into] }] : [];
  });
};

/** Where the source's sequences are. `own` has the counters under the source's names. */
export type SourcePositions = Required<Issued> & { own: Counter[] };

export const sourcePositions = async ({
  plan,
  source,
  target,
  schema,
}: OpenRun): Promise<SourcePositions> => {
  const own = (await source.counters?.read(plan.tables.map(({ from }) => from))) ?? [];
  const named = (await source.sequences?.read(plan.sequences ?? [])) ?? new Map();
  const counters = carried(plan, own, 'target');
  for (const pair of plan.targetSequences ?? []) {
    const issued = counters.find((one) => columnKey(one) === columnKey(pair));
    const [row] = await textRows(
      target,
      `SELECT greatest(max(${ident(pair.column)})::bigint, $1, $2) FROM ${qualified(schema, pair.table)}`,
      [issued?.last ?? null, named.get(pair.name)?.last ?? null],
    );
    if (row?.[0]) named.set(pair.name, { last: row[0], step: issued?.step });
  }
  return { own, named, counters };
};

/** Before the cutover. */
export const advanceTarget = async (run: OpenRun): Promise<void> => {
  await setSequences(run.target, run.schema, writtenTables(run.plan), await sourcePositions(run));
};

/** Before users return to the old system, whose `tables` have received rows with the new system's numbers. */
export const advanceSource = async (run: OpenRun, tables: readonly string[]): Promise<void> => {
  const { plan, source, target, schema } = run;
  if (plan.sequences)
    await source.sequences?.advance?.(await postgresSequences(target, schema).read(plan.sequences));
  if (tables.length === 0) return;
  const counters = await readCounters(target, schema, writtenTables(plan));
  await source.counters?.advance?.(tables, carried(plan, counters, 'source'));
};
