import type { ObjectChange } from '../loss/rules.ts';
import type { ObjectList, StoredObject } from './schema.ts';

export type ObjectDifference = ObjectChange & {
  parent?: string | undefined;
  /** A table or column came or went, which the comparison of rows reports, or the object did so with its parent. */
  isImplied: boolean;
  /** Holding or releasing other writers makes the same difference. */
  isAccess: boolean;
};

export const idOf = ({ type, name }: Pick<StoredObject, 'type' | 'name'>): string => `${type} ${name}`;

const byId = ({ objects }: ObjectList): Map<string, StoredObject> =>
  new Map(objects.map((one) => [idOf(one), one]));

const changeOf = (old: StoredObject, now: StoredObject): ObjectChange['change'] | undefined => {
  if (now.isBroken && !old.isBroken) return 'broken';
  if (old.next && now.next && BigInt(now.next) < BigInt(old.next)) return 'lowered';
  const isRedefined = old.hash && now.hash && old.hash !== now.hash;
  return isRedefined || old.access !== now.access ? 'changed' : undefined;
};

const columnDifferences = (old: StoredObject, now: StoredObject): ObjectDifference[] => {
  if (!old.columns || !now.columns) return [];
  const [before, after] = [new Map(old.columns), new Map(now.columns)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((column): ObjectDifference[] => {
    if (before.get(column) === after.get(column)) return [];
    const common = { type: 'column', name: `${now.name}.${column}`, parent: now.name, isAccess: false };
    if (before.has(column) && after.has(column)) return [{ ...common, change: 'changed', isImplied: false }];
    return [{ ...common, change: after.has(column) ? 'added' : 'removed', isImplied: true }];
  });
};

/** An object of a type that is hidden from `other` may still exist there. */
const onlyIn = (list: ObjectList, other: ObjectList, change: 'added' | 'removed'): ObjectDifference[] => {
  const known = byId(other);
  const objects = list.objects.filter(
    (one) => !known.has(idOf(one)) && !other.hiddenTypes.includes(one.type),
  );
  // MySQL's counter has the name of its table.
  const parents = new Set(objects.flatMap(({ name, parent }) => (name === parent ? [] : name)));
  return objects.map(({ type, name, parent, access }) => ({
    type,
    name,
    parent,
    change,
    isImplied: type === 'table' || (parent !== undefined && parents.has(parent)),
    isAccess: type === 'grant' && access !== undefined,
  }));
};

export const objectDifferences = (earlier: ObjectList, later: ObjectList): ObjectDifference[] => {
  const known = byId(earlier);
  const changed = later.objects.flatMap((now) => {
    const old = known.get(idOf(now));
    if (!old) return [];
    const { type, name, parent } = now;
    const change = changeOf(old, now);
    const isAccess = old.access !== now.access && old.hash === now.hash;
    return [
      ...(change ? [{ type, name, parent, change, isImplied: false, isAccess }] : []),
      ...columnDifferences(old, now),
    ];
  });
  return [...onlyIn(earlier, later, 'removed'), ...changed, ...onlyIn(later, earlier, 'added')];
};
