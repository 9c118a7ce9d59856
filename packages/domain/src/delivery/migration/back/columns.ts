import type { ColumnPlan } from '../plan/rules.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import { type Put, type PutContext, putOf } from './put.ts';

/** `put` is undefined if the column has no reverse mapping of its own. */
export type ReverseColumn = { to: string; put: Put | undefined };

/**
 * Derives each column's reverse mapping. A lookup gets none if other columns already map its key, because
 * reversing it would overwrite them.
 */
export const reverseColumns = (
  columns: readonly ColumnPlan[],
  target: TableInfo,
  context: Omit<PutContext, 'to'>,
): ReverseColumn[] => {
  const found = columns.map(({ to, value }) => ({
    to,
    put: putOf(value, { ...context, to: target.columns.find(({ name }) => name === to) }),
  }));
  const own = new Set(found.flatMap(({ put }) => (put !== undefined && put.rank < 2 ? put.writes : [])));
  return found.map(({ to, put }) => ({
    to,
    put: put?.rank === 2 && put.writes.every((name) => own.has(name)) ? undefined : put,
  }));
};
