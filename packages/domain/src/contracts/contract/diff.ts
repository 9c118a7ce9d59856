import { pointer } from '../../input/faults.ts';
import { isObject } from '../../input/is-object.ts';
import type { Change, JsonValue } from '../../platform/audit/rules.ts';
import { hoursText, type Tree, targetText, treeOf } from './tree.ts';

const same = (a: Tree | undefined, b: Tree | undefined): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Whole things that came or went are one row; inside of those that stayed, every difference is its own. */
const compare = (old: Tree | undefined, now: Tree | undefined, path: string[]): Change[] => {
  if (isObject(old) && isObject(now)) {
    const keys = [...new Set([...Object.keys(old), ...Object.keys(now)])];
    return keys.flatMap((key) => compare(old[key], now[key], [...path, key]));
  }
  return same(old, now) ? [] : [{ path: pointer(path), old: json(old), new: json(now) }];
};

const json = (tree: Tree | undefined): JsonValue => tree ?? null;

type Compared = Parameters<typeof treeOf>[0];

/**
 * What differs between two versions, as a person reads it: clocks are found by level and name, phases by name, services
 * by key, clauses by id and counterparts by module, so that a new row in the middle moves nothing; durations are `4h`.
 * `null` stands for what is not there. The version number itself is left out.
 */
export const diffContracts = (a: Compared, b: Compared): Change[] => compare(treeOf(a), treeOf(b), []);

/** The time and the service hours of each SLA target, as changes from none. */
export const slaTargets = ({ levels }: Compared): Change[] =>
  Object.entries(levels).flatMap(([level, terms]) =>
    (terms?.clocks ?? [])
      .filter(({ kind }) => kind === 'sla')
      .flatMap(({ name, target, hours }) => {
        const clock = ['levels', level, 'clocks', name];
        return [
          { path: pointer([...clock, 'target']), old: null, new: targetText(target) },
          { path: pointer([...clock, 'hours']), old: null, new: hoursText(hours) },
        ];
      }),
  );
