/** A three-way merge of JSON values. Where both sides have changed the same value, mine wins. */

import { isObject } from '@perennial/domain/input/is-object';
import { isSameValue } from '@perennial/domain/input/yaml/edit';
import type { Json } from './bind.ts';
import { rowKey } from './fields.ts';

const contentOf = (item: unknown): unknown => (isObject(item) ? { ...item, [rowKey]: undefined } : item);

type Match = (a: unknown, b: unknown) => boolean;

const sameContent: Match = (a, b) => isSameValue(contentOf(a), contentOf(b));

const sameMember =
  (nameIn: (item: Json) => string | undefined): Match =>
  (a, b) => {
    if (!isObject(a) || !isObject(b)) return false;
    const name = nameIn(a);
    return name !== undefined && Boolean(a[name]) && isSameValue(a[name], b[name]);
  };

const sameRow = sameMember(() => rowKey);
const sameName = sameMember(
  (item) => ['id', 'key', 'name'].find((name) => item[name]) ?? Object.keys(item)[0],
);

/** For each item of `list`, its index in `base`, or -1 if it is new. */
const originsOf = (base: unknown[], list: unknown[], matches: Match[]): number[] => {
  const origins = list.map(() => -1);
  for (const match of matches)
    for (const [i, item] of list.entries())
      if (origins[i] === -1)
        origins[i] = base.findIndex((old, at) => !origins.includes(at) && match(old, item));
  return origins;
};

/** Keeps my order, and puts each item that they added after the one that precedes it in their list. */
const mergeLists = (base: unknown[], mine: unknown[], theirs: unknown[]): unknown[] => {
  const myOrigins = originsOf(base, mine, [sameRow, sameContent, sameName]);
  const theirOrigins = originsOf(base, theirs, [sameContent, sameName]);
  const added = theirs.filter((_, i) => theirOrigins[i] === -1);
  const merged = mine.flatMap((item, i) => {
    const origin = myOrigins[i] ?? -1;
    if (origin === -1) return added.some((one) => sameContent(one, item)) ? [] : [{ item, at: -1 }];
    const at = theirOrigins.indexOf(origin);
    if (at !== -1) return [{ item: merge(base[origin], item, theirs[at]), at }];
    if (sameContent(item, base[origin])) return [];
    // They removed an item that I changed. Its row key is now the index of another stored item.
    return [
      { item: isObject(item) && rowKey in item ? { ...item, [rowKey]: crypto.randomUUID() } : item, at },
    ];
  });
  for (const [at, item] of theirs.entries())
    if (theirOrigins[at] === -1)
      merged.splice(merged.findLastIndex((one) => one.at !== -1 && one.at < at) + 1, 0, { item, at });
  return merged.map(({ item }) => item);
};

export const merge = (base: unknown, mine: unknown, theirs: unknown): unknown => {
  if (isSameValue(base, mine)) return theirs;
  if (isSameValue(base, theirs)) return mine;
  if (Array.isArray(mine) && Array.isArray(theirs))
    return mergeLists(Array.isArray(base) ? base : [], mine, theirs);
  if (!isObject(mine) || !isObject(theirs)) return mine;
  const old = isObject(base) ? base : {};
  return Object.fromEntries(
    Object.keys({ ...mine, ...theirs }).map((name) => [name, merge(old[name], mine[name], theirs[name])]),
  );
};
