/** Decides what a total in SQL confirms. One that repeats a query's joins or filters would repeat its mistakes. */

import { isOneOf, tokensOf } from '../../../platform/sql/tokens.ts';
import { tableOf } from '../check/find.ts';
import type { Total } from '../plan/rules.ts';
import { tablesIn, tokensIn } from '../query/tables.ts';
import type { MeasuredTotal } from '../report/totals.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import type { AmountColumn } from './amount-columns.ts';

const tablesRead = ({ source: side }: Total, source: SchemaInfo): TableInfo[] =>
  typeof side === 'string'
    ? tablesIn(source, tokensIn(source, side))
    : source.tables.filter(({ name }) => name === side.from);

export const readsAlone = (total: Total, table: string, source: SchemaInfo): boolean => {
  const tokens = typeof total.source === 'string' ? tokensIn(source, total.source) : [];
  const names = tablesRead(total, source).map(({ name }) => name);
  return names.join() === table && !tokens.some((token) => isOneOf(token, 'join limit fetch distinct union'));
};

const readsTarget = ({ target }: Total, { entry, mapping }: AmountColumn): boolean => {
  const named = typeof target === 'string' ? tokensOf('postgresql', target).flatMap(({ path }) => path) : [];
  return [entry.to, mapping.to].every((name) => named.includes(name.split('.').at(-1) ?? ''));
};

/**
 * Whether a total in SQL has confirmed the amount from the tables that it comes from. If those are unknown, any one
 * table will do. While the source is in use, a difference is left to the freeze.
 */
export const isCoveredInSql = (
  {
    totals,
    source,
    isSourceLive,
  }: { totals: readonly MeasuredTotal[]; source: SchemaInfo; isSourceLive: boolean },
  amount: AmountColumn,
): boolean => {
  const origins = [...new Set(amount.origins.map(({ table }) => table))];
  const isKnown = origins.length > 0 && !origins.some((name) => tableOf(source, name)?.view);
  return totals.some(({ total, result: { verdict } }) => {
    if (!(verdict === 'passed' || (verdict === 'failed' && isSourceLive)) || !readsTarget(total, amount))
      return false;
    const tables = tablesRead(total, source);
    const names = tables.map(({ name }) => name);
    if (tables.some(({ view }) => view)) return false;
    if (isKnown && origins.length > 1) return names.toSorted().join() === origins.toSorted().join();
    return readsAlone(total, (isKnown ? origins[0] : names[0]) ?? '', source) && names.length === 1;
  });
};
