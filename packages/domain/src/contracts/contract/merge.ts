/** Applies the difference between two states of a contract to a third, so that an amendment changes only what was edited. */
import { isObject } from '../../input/is-object.ts';
import { canonicalize } from '../../platform/signature/canonicalize.ts';
import type { ContractDraft } from './rules.ts';

/** The lists whose items are terms of their own, and what identifies an item. */
const itemKeys: Record<string, string> = {
  clocks: 'name',
  phases: 'name',
  clauses: 'id',
  terms: 'id',
  counterparts: 'module',
  otherClauses: 'title',
  unentered: '',
};

/** Their members make sense only together. */
const indivisible = new Set([
  'annualFee',
  'target',
  'hours',
  'startsOn',
  'entitlement',
  'on',
  'amount',
  'perOverrun',
  'caps',
  'changeNotice',
  'schedule',
  'reminder',
]);

export const isSameTerm = (a: unknown, b: unknown): boolean =>
  canonicalize({ value: a }) === canonicalize({ value: b });

const byKey = (list: unknown, key: string): Map<unknown, unknown> =>
  new Map((Array.isArray(list) ? list : []).map((item) => [isObject(item) ? item[key] : item, item]));

const membersOf = (value: unknown): Map<unknown, unknown> =>
  new Map(isObject(value) ? Object.entries(value) : []);

const mergeEach = (...[before, after, onto]: Map<unknown, unknown>[]): [unknown, unknown][] =>
  [...new Set([...(onto?.keys() ?? []), ...(after?.keys() ?? [])])]
    .map((key): [unknown, unknown] => [
      key,
      merge(before?.get(key), after?.get(key), onto?.get(key), `${key}`),
    ])
    .filter(([, value]) => value !== undefined);

const merge = (before: unknown, after: unknown, onto: unknown, name: string): unknown => {
  if (isSameTerm(before, after)) return onto;
  if (isSameTerm(before, onto)) return after;
  const key = itemKeys[name];
  if (key !== undefined && [before, after, onto].some(Array.isArray)) {
    const items = mergeEach(...[before, after, onto].map((list) => byKey(list, key)));
    return items.length === 0 && !Array.isArray(after) ? undefined : items.map(([, item]) => item);
  }
  if (!isObject(after) || !isObject(onto) || indivisible.has(name)) return after;
  return Object.fromEntries(mergeEach(...[before, after, onto].map(membersOf)));
};

/** `onto` with the changes from `before` to `after`, which win where both differ. The result has to be checked. */
export const withChanges = (
  onto: ContractDraft,
  before: ContractDraft,
  after: ContractDraft,
): ContractDraft => merge(before, after, onto, '') as ContractDraft;
