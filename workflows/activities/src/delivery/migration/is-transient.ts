/**
 * The source stays in service while its tables are read one after the other, so a copy can violate a key that the source
 * never violated. Asking the source again tells such rows from those that are really wrong.
 */

import { entriesOf } from '@perennial/connectors/database/delta/quarantine';
import { postgresDialect } from '@perennial/connectors/database/delta/rows-by-key';
import type { ReadSpec, SourceRow } from '@perennial/connectors/database/ports';
import { rootOf } from '@perennial/connectors/database/target/violations';
import { writtenAs } from '@perennial/domain/delivery/migration/back/written-as';
import { columnOf } from '@perennial/domain/delivery/migration/check/find';
import { clockOf } from '@perennial/domain/delivery/migration/expression/date';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { KeyStatement } from '@perennial/domain/delivery/migration/target/statements';
import { dialectOf } from './open-changes.ts';
import { infoOf, openTable } from './open-table.ts';
import type { OpenRun } from './run-context.ts';

/** Reads the source of a target table by some of its columns; undefined unless each is a source column as it is. */
const lookUp = async (run: OpenRun, relation: string, columns: readonly string[]) => {
  const table = await rootOf(run.target, run.schema, relation);
  const [plan, other] = run.plan.tables.filter(({ to }) => to === table);
  const key = columns.flatMap((name) => {
    const value = plan?.columns.find(({ to }) => to === name)?.value;
    return value && 'from' in value ? [value.from] : [];
  });
  if (plan === undefined || other !== undefined || key.length < columns.length) return undefined;
  const open = await openTable(run, plan.name);
  if (open.sourceTable.query) return undefined;
  const { dialect = postgresDialect } = await dialectOf(run);
  const target = infoOf((await run.targetInfo()).tables, table, 'target');
  const inSourceForm = columns.map((name, i) => {
    const [from, to] = [columnOf(open.sourceTable, key[i] ?? ''), columnOf(target, name)];
    return from && to && writtenAs(to, from, clockOf(run.plan.source.timeZone));
  });
  // A column of a merged table cannot be looked up.
  if (inSourceForm.includes(undefined)) return undefined;
  const specFor = (values: readonly string[][]): ReadSpec => {
    const { spec } = open;
    const condition = dialect.anyOf(
      { ...spec, key },
      values.map((row) => row.map((value, i) => inSourceForm[i]?.(value) ?? value)),
    );
    return { ...spec, where: spec.where === undefined ? condition : `(${spec.where}\n) AND (${condition})` };
  };
  return { name: plan.name, open, specFor };
};

/** Those of `values` that the parent table has by now, in a row that the load can write. */
const parentsNow = async (
  run: OpenRun,
  parent: NonNullable<KeyStatement['parent']>,
  values: readonly string[][],
  signal: AbortSignal,
): Promise<Set<string>> => {
  const found = new Set<string>();
  const reader = await lookUp(run, parent.table, parent.columns);
  if (reader === undefined) return found;
  const { name, open, specFor } = reader;
  const rows: SourceRow[] = [];
  for await (const batch of run.source.read(specFor(values), {}, signal)) batch.each((row) => rows.push(row));
  for (const row of rows) {
    const outcome = open.mapper.map(row);
    const key = open.spec.key.map((column) => `${row[open.spec.columns.indexOf(column)]}`);
    const isHeld =
      key.length > 0 && (await entriesOf(run.target, { run: run.run, name }, open.spec.key, [key])).size > 0;
    if (outcome.kind === 'written' && !isHeld)
      found.add(
        JSON.stringify(
          parent.columns.map((column) => outcome.row[open.mapper.targetColumns.indexOf(column)]),
        ),
      );
  }
  return found;
};

/** Whether none of the `values` that violate the key in the target violates it in the source now. */
export const isTransient = async (
  run: OpenRun,
  key: KeyStatement,
  values: readonly string[][],
  signal: AbortSignal,
): Promise<boolean> => {
  if (isFileSource(run.plan.source)) return false;
  const reader = await lookUp(run, key.table, key.columns);
  if (reader === undefined) return false;
  const count = (some: readonly string[][]): Promise<bigint> => run.source.count(reader.specFor(some));
  // A fix can make values equal, or unequal, that the source tells apart otherwise.
  const { columns, rules = [] } = reader.open.table;
  const ownRules = columns
    .filter(({ to }) => key.columns.includes(to))
    .flatMap((column) => column.rules ?? []);
  const isFixed = [...rules, ...ownRules].some(
    ({ action, id }) => action === 'fix' && id !== 'padding' && id !== 'zero-date',
  );
  if (key.parent === undefined) return !isFixed && (await count(values)) <= values.length;
  const found = await parentsNow(run, key.parent, values, signal);
  const orphans = values.filter((value) => !found.has(JSON.stringify(value)));
  return orphans.length === 0 || (!isFixed && (await count(orphans)) === 0n);
};
