/** Compares the encodings of the source's values with those in which the plan reads them. */
import { countMisread } from '@perennial/connectors/database/encoding/count';
import { type EncodingScan, scanEncodings } from '@perennial/connectors/database/encoding/scan';
import type { ReadSpec } from '@perennial/connectors/database/ports';
import { columnsRead } from '@perennial/domain/delivery/migration/check/reads';
import type { PlanFacts } from '@perennial/domain/delivery/migration/check/rules';
import { lookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import {
  acceptsAnyBytes,
  encodingOf,
  encodingsOf,
  isPostgresLatin1,
} from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { Heartbeat } from './heartbeat.ts';
import type { OpenRun } from './run-context.ts';
import { paceOfReader } from './throttle.ts';

/** For `migrate validate`, which is interactive. */
const withinMs = 8_000;

/** The columns that the plan reads directly, merges or looks up, and whose encoding the source does not know. */
const specsOf = ({ tables, queries = [] }: Plan, schema: SchemaInfo): ReadSpec[] => {
  const read = new Set(
    tables.flatMap((table) => [
      ...[...columnsRead(table)].flatMap((name) => [name, `${table.from}.${name}`]),
      ...lookupsOf(table).map((lookup) => `${lookup.table}.${lookup.value}`),
    ]),
  );
  for (const query of queries)
    if ('from' in query) for (const name of query.groupBy) read.add(`${query.from}.${name}`);
  return schema.tables
    .filter((table) => table.encoding === undefined && table.query === undefined)
    .map(({ name, columns, primaryKey }) => ({
      table: name,
      key: primaryKey,
      columns: columns
        .filter((column) => read.has(`${name}.${column.name}`) && acceptsAnyBytes(schema, column))
        .map((column) => column.name),
    }))
    .filter(({ columns }) => columns.length > 0);
};

/** A run continues, within the plan's throttle, with the tables that the quick scan did not finish. */
const scan = async (run: OpenRun, specs: readonly ReadSpec[], beats?: Heartbeat): Promise<EncodingScan> => {
  const quick = await scanEncodings(run.plan.source, run.resolve, specs, { withinMs });
  if (beats === undefined) return quick;
  const isLeft = ({ table }: { table: string }): boolean => quick.unfinished.includes(table);
  const limits = { signal: beats.signal, pace: paceOfReader(run, beats) };
  const rest = await scanEncodings(run.plan.source, run.resolve, specs.filter(isLeft), limits);
  return { ...rest, columns: [...quick.columns.filter((one) => !isLeft(one)), ...rest.columns] };
};

/** `beats` is given inside a run, which has the time to read every row. */
export const textsOf = async (
  run: OpenRun,
  beats?: Heartbeat,
): Promise<Pick<PlanFacts, 'sourceTexts' | 'unscannedTexts'>> => {
  const { plan } = run;
  const schema = await run.sourceInfo();
  const { columns, unfinished } = await scan(run, specsOf(plan, schema), beats);
  const encoding = isPostgresLatin1(schema) ? 'latin1' : encodingOf(plan.source);
  const planned = encodingsOf({ ...plan.source, encoding }, encoding);
  return {
    sourceTexts: columns.map((one) => countMisread(one, [planned(one.table, one.column)].flat())),
    ...(unfinished.length > 0 && { unscannedTexts: unfinished }),
  };
};
