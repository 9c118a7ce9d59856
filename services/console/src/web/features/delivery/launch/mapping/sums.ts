/** A lookup that adds up rows, such as a customer's open invoices, is stored as a lookup in one of the plan's queries. */
import { planName } from '@perennial/domain/delivery/migration/draft/plan-name';
import type { Aggregate, SourceQuery } from '@perennial/domain/delivery/migration/plan/rules';
import type { ColumnRow } from './columns.ts';

const sumsFor = (
  query: SourceQuery,
  { lookupBy = [], lookupValue }: ColumnRow,
): query is SourceQuery & Aggregate =>
  'sum' in query &&
  query.groupBy.join() === lookupBy.join() &&
  query.sum.some((name) => name === lookupValue);

/** Names the summed table instead of the query. */
export const withSumShown = (queries: readonly SourceQuery[], row: ColumnRow): ColumnRow => {
  const query = row.how === 'lookup' && queries.find(({ name }) => name === row.lookupTable);
  return query && sumsFor(query, row) ? { ...row, lookupTable: query.from, isSummed: true } : row;
};

/** The reverse: adds the queries that are missing, and points the rows at them. */
export const withSumsStored = (
  given: readonly SourceQuery[],
  rows: readonly ColumnRow[],
): { queries: SourceQuery[]; rows: ColumnRow[] } => {
  const queries = [...given];
  const stored = rows.map((row) => {
    const { how, isSummed, lookupTable: from = '', lookupBy: groupBy = [], lookupValue = '' } = row;
    if (how !== 'lookup' || !isSummed) return row;
    const known = queries.find((query) => sumsFor(query, row) && query.from === from);
    const name = known?.name ?? planName(`${from}-${lookupValue}`, new Set(queries.map((one) => one.name)));
    if (!known) queries.push({ name, from, groupBy, sum: [lookupValue] });
    return { ...row, lookupTable: name };
  });
  return { queries, rows: stored };
};
