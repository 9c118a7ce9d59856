/**
 * Extracts the valid part of a plan so that it can still be checked against the databases. The author then
 * sees syntax and database errors together.
 */
import type { FieldFault } from '../../../errors.ts';
import { faultsOf } from '../../../input/faults.ts';
import { withPlainTables } from './plain-tables.ts';
import type { Plan } from './rules.ts';
import { planFile } from './schema.ts';

export type ValidPart = {
  plan: Plan;
  /** Drops the findings that a removed part may have caused, and maps paths back to the original plan. */
  told: <T extends { path: string; code: string }>(findings: readonly T[]) => T[];
};

/** Finding codes that do not depend on the rest of the plan. */
const independentCodes: ReadonlySet<string> = new Set([
  'unknown',
  'cycle',
  'rights',
  'not-empty',
  'disk',
  'encoding',
  'engine',
]);

/** What is neither migrated nor excluded may be named by the part that could not be read. */
const isAboutScope = (code: string): boolean => code === 'unread' || code.startsWith('scope.');

/** Placeholder for an invalid expression. Its unknown type causes no further findings. */
const anyValue = { from: '?' };
const isValue = (path: string): boolean => /\/columns\/\d+\/value$/.test(path);

/** Placeholders for required fields that do not affect the database checks. */
const standIns: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['/version', 1],
  ['/name', 'plan'],
  ['/site', 'site'],
  ['/verify', { level: 'L0' }],
  ['/verify/level', 'L0'],
  ['/approvals', { load: 'fix', goNoGo: 'fix' }],
  ['/approvals/load', 'fix'],
  ['/approvals/goNoGo', 'fix'],
]);

const isWithin = (path: string, outer: string): boolean => path === outer || path.startsWith(`${outer}/`);

const around = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

const escaped = (key: string): string => key.replaceAll('~', '~0').replaceAll('/', '~1');

/** A copy without the members and items at `dropped`; `kept`: which items are left of a list, by its place. */
const without = (
  value: unknown,
  path: string,
  dropped: ReadonlySet<string>,
  kept: Map<string, number[]>,
): unknown => {
  const left = (key: string | number): boolean => !dropped.has(`${path}/${key}`) || isValue(`${path}/${key}`);
  const inner = (one: unknown, key: string | number): unknown =>
    dropped.has(`${path}/${key}`) ? anyValue : without(one, `${path}/${key}`, dropped, kept);
  const instead = [...standIns].filter(([of]) => dropped.has(of) && around(of) === path);
  if (Array.isArray(value)) {
    const places = [...value.keys()].filter(left);
    kept.set(path, places);
    return places.map((place) => inner(value[place], place));
  }
  if (typeof value !== 'object' || value === null) return value;
  const members = Object.entries(value).filter(([name]) => left(escaped(name)));
  return Object.fromEntries([
    ...members.map(([name, one]) => [name, inner(one, escaped(name))]),
    ...instead.map(([of, one]) => [of.slice(path.length + 1), one]),
  ]);
};

/** Maps a path back to the original plan, since dropped items shift list indexes. */
const placeIn = (path: string, kept: ReadonlyMap<string, readonly number[]>): string =>
  path
    .split('/')
    .slice(1)
    .reduce((at, key) => `${at}/${kept.get(at)?.[Number(key)] ?? key}`, '');

/** Undefined if no valid plan remains. */
export const validPart = (written: unknown): ValidPart | undefined => {
  const value = withPlainTables(written);
  const dropped = new Set<string>();
  for (;;) {
    const kept = new Map<string, number[]>();
    const parsed = planFile.safeParse(without(value, '', dropped, kept), { reportInput: true });
    if (parsed.success) {
      const all = [...dropped];
      const lacksTable = all.some((path) => /^\/tables\/\d+$/.test(path));
      const isTold = ({ path, code }: Pick<FieldFault, 'path' | 'code'>): boolean =>
        !all.some((one) => isWithin(path, one)) &&
        !(isAboutScope(code) && all.some((one) => /^\/(tables|plainTables|sequences|exclude)\b/.test(one))) &&
        (independentCodes.has(code) ||
          (!all.some((one) => isWithin(one, path)) && !(lacksTable && code === 'outside')));
      return {
        plan: parsed.data,
        told: (findings) => findings.map((one) => ({ ...one, path: placeIn(one.path, kept) })).filter(isTold),
      };
    }
    const before = new Set(dropped);
    for (const fault of faultsOf(parsed.error)) {
      // If a required field is missing or was dropped, drop its parent too.
      let path = placeIn(fault.path, kept);
      if (fault.code === 'missing' && !isValue(path) && !standIns.has(path)) path = around(path);
      while (before.has(path)) path = around(path);
      if (path === '') return undefined;
      dropped.add(path);
    }
  }
};
