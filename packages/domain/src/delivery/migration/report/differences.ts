/** Diffs two versions of a report, identifying each difference by a readable path. */

import { isObject } from '../../../input/is-object.ts';
import type { JsonValue } from '../../../platform/audit/rules.ts';

export type ReportDifference = { path: string; reported: JsonValue; recomputed: JsonValue };

/** An item's identifying fields, or its index if it has none. */
const nameOf = (item: JsonValue, i: number): string => {
  if (!isObject(item)) return `${i}`;
  const names = [
    'name',
    'no',
    'id',
    'table',
    'rule',
    'column',
    'state',
    'ticket',
    'finding',
    'attempt',
    'number',
    'version',
  ];
  const said = names.flatMap((name) => {
    const value = item[name];
    return (typeof value === 'string' && value !== '') || typeof value === 'number' ? [`${value}`] : [];
  });
  return said.length === 0 ? `${i}` : said.slice(0, 3).join('.');
};

const membersOf = (value: JsonValue): Map<string, JsonValue> => {
  if (isObject(value)) return new Map(Object.entries(value));
  if (!Array.isArray(value)) return new Map();
  const members = new Map<string, JsonValue>();
  for (const [i, item] of value.entries()) {
    const name = nameOf(item, i);
    members.set(members.has(name) ? `${name}#${i}` : name, item);
  }
  return members;
};

/** A value missing on one side is reported as null. */
export const differencesOf = (reported: JsonValue, recomputed: JsonValue, path = ''): ReportDifference[] => {
  if (Object.is(reported, recomputed)) return [];
  const [a, b] = [membersOf(reported), membersOf(recomputed)];
  const bothHold =
    typeof reported === 'object' &&
    typeof recomputed === 'object' &&
    reported !== null &&
    recomputed !== null;
  if (!bothHold) return [{ path, reported, recomputed }];
  return [...new Set([...a.keys(), ...b.keys()])].flatMap((key) =>
    differencesOf(a.get(key) ?? null, b.get(key) ?? null, `${path}/${key}`),
  );
};
