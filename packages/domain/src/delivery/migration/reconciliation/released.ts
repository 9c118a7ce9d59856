/** What the rules of version 3 would have stopped or corrected, as limits of an earlier plan's proof. */
import { type Message, msg } from '@perennial/messages/message';
import { tableOf } from '../check/find.ts';
import { expressionsOf } from '../expression/lookup.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import type { ValueChange } from './rules.ts';

/** For a run that an earlier release began. */
export const earlierReadLimits = ({ tables }: Plan, source: SchemaInfo): Message[] => {
  const isAffected = (entry: TablePlan): boolean => {
    const { view, columns = [] } = tableOf(source, entry.from) ?? {};
    const isReadWrongly = view || entry.where || columns.some(({ type }) => /^float\(\d+,/.test(type));
    const mayMiss = expressionsOf(entry).some((one) => 'lookup' in one && one.lookup.else === 'null');
    return mayMiss || (source.engine === 'mysql' && Boolean(isReadWrongly));
  };
  const names = tables.filter(isAffected).map(({ name }) => name);
  return names.length === 0 ? [] : [msg('accounting.earlierReads', { tables: names.join(', ') })];
};

/** The changes that the plan does not ask for. A default or an `else` is its own permission. */
export const unallowedChanges = ({ tables }: Plan, changes: readonly ValueChange[]): ValueChange[] =>
  changes.filter(({ table, column, kind }) => {
    const { columns = [], splits = [] } = tables.find(({ name }) => name === table) ?? {};
    if (kind === 'mergeDisagreed') return !columns.some(({ onMerge }) => onMerge === 'first');
    const all = [...columns, ...splits.flatMap((split) => split.columns)];
    return kind === 'rounded' && !all.some(({ to, lossy }) => to === column && lossy !== undefined);
  });
