/** Which names of two schemas mean the same thing. */

import { maxNameBytes } from '../schema-info/table-name.ts';
import { meaningOf, singular, wordsOf } from './meaning.ts';

const plain = (name: string): string => name.toLowerCase().replaceAll(/[\s_.-]/g, '');

/** The first word of a name that has more of them: `t` of `t_item`, `customer` of `CustomerID`. */
const prefixOf = (name: string): string | undefined => {
  const [first, ...rest] = wordsOf(name);
  return first !== undefined && rest.length > 0 && /^[a-z]+$/.test(first) ? first : undefined;
};

const withoutPrefix = (name: string): string =>
  name.slice(prefixOf(name)?.length ?? 0).replace(/^[\s_.-]/, '');

export type Prefix = (name: string) => string | undefined;

/** Strips what at least half of the names begin with, and the usual words for a table; undefined: nothing to strip. */
export const tablePrefix = (names: readonly string[]): Prefix => {
  const shared = new Set(
    [...Map.groupBy(names, prefixOf)].flatMap(([prefix, list]) =>
      prefix !== undefined && list.length > 1 && list.length * 2 >= names.length ? [prefix] : [],
    ),
  );
  for (const word of ['t', 'tb', 'tbl', 'tab', 'table']) shared.add(word);
  return (name) => {
    const prefix = prefixOf(name);
    return prefix !== undefined && shared.has(prefix) ? withoutPrefix(name) : undefined;
  };
};

/** Strips a letter that all columns begin with (`fid`, `fname`), or the table's own name (`item_id`). */
export const columnPrefix = (names: readonly string[], table: string): Prefix => {
  const first = names[0]?.[0]?.toLowerCase();
  const shared =
    names.length > 2 && names.every((name) => name.length > 1 && name[0]?.toLowerCase() === first);
  const own = singular(plain(table));
  return (name) => {
    if (shared) return name.slice(1).replace(/^_/, '');
    const prefix = prefixOf(name);
    return prefix !== undefined && singular(prefix) === own ? withoutPrefix(name) : undefined;
  };
};

/** Variants of a name, most reliable first: exact, without case and separators, singular, without prefix. */
const formsOf = (name: string, prefix: Prefix): string[] => {
  const bare = prefix(name);
  return [
    `=${name}`,
    plain(name),
    singular(plain(name)),
    ...(bare === undefined ? [] : [plain(bare), singular(plain(bare))]),
  ];
};

/** For source names only: variants without the first word. */
const looseForms = (name: string): string[] => {
  if (prefixOf(name) === undefined) return [];
  const rest = plain(withoutPrefix(name));
  return [rest, singular(rest)];
};

/** Why a match is only a guess. */
export type Guessed = 'end' | 'meaning';

export type Matches = {
  /** Target's name to source's. */
  pairs: ReadonlyMap<string, string>;
  /** Target names matched only by suffix or synonym. */
  loose: ReadonlyMap<string, Guessed>;
  /** Target names with ambiguous candidates. They are left unpaired. */
  unclear: ReadonlyMap<string, readonly string[]>;
};

export type Renamed = readonly { from: string; to: string }[];

/** Where nothing has to be guessed: `names` stay, except for those that are `renamed`. */
export const exactMatches = (names: readonly string[], renamed: Renamed): Matches => ({
  pairs: new Map([
    ...names.map((name) => [name, name] as const),
    ...renamed.map(({ from, to }) => [to, from] as const),
  ]),
  loose: new Map(),
  unclear: new Map(),
});

/** `own`: for columns, their table's name. */
type Side = { names: readonly string[]; prefix: Prefix; own?: string };

type Forms = ReadonlyMap<string, readonly string[]>;

/** Match levels: five reliable variants, two without the first word, then synonyms. */
const levels = [1, 2, 3, 4, 5, 6, 7, 8] as const;
const sure = 5;
const byMeaning = 8;

const padded = (forms: readonly string[], length: number): string[] => [
  ...forms,
  ...Array.from({ length: length - forms.length }, () => forms[0] ?? ''),
];

const meant = (name: string, { prefix, own }: Side): string[] => {
  const meaning = meaningOf(prefix(name) ?? name, own);
  return meaning === undefined ? [] : [`~${meaning}`];
};

/** The source candidates for each of `names`. */
const alike = (
  names: readonly string[],
  target: Forms,
  free: readonly string[],
  source: Forms,
  level: number,
) =>
  names.map((name): [string, string[]] => {
    const forms = new Set(target.get(name)?.slice(0, level));
    return [
      name,
      free.filter((one) =>
        source
          .get(one)
          ?.slice(0, level)
          .some((form) => forms.has(form)),
      ),
    ];
  });

/** What PostgreSQL keeps of a name: whole characters, up to 63 bytes. */
const truncated = (name: string): string =>
  name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(maxNameBytes)).read);

/** The source's name by the target's, where they are equal or the target's is the only one cut to that. */
const sameNames = (source: readonly string[], target: readonly string[]): Map<string, string> => {
  const exact = new Set(source);
  const cut = Map.groupBy(source, truncated);
  return new Map(
    target.flatMap((name): [string, string][] => {
      const [only, another] = exact.has(name) ? [name] : (cut.get(name) ?? []);
      return only === undefined || another !== undefined ? [] : [[name, only]];
    }),
  );
};

/** Level by level, so that a sure match is never lost to a vague one; within a level only what is one to one. */
export const matchNames = (source: Side, target: Side): Matches => {
  const to: Forms = new Map(
    target.names.map((name) => [
      name,
      [...padded(formsOf(name, target.prefix), byMeaning - 1), ...meant(name, target)],
    ]),
  );
  const from: Forms = new Map(
    source.names.map((name) => {
      const forms = [...padded(formsOf(name, source.prefix), sure), ...looseForms(name)];
      return [name, [...padded(forms, byMeaning - 1), ...meant(name, source)]];
    }),
  );
  // Equal names are paired at once: comparing each name with every other is slow for thousands of tables.
  const pairs = sameNames(source.names, target.names);
  const loose = new Map<string, Guessed>();
  const unclear = new Map<string, string[]>();
  const taken = new Set(pairs.values());
  for (const level of levels) {
    const open = target.names.filter((name) => !pairs.has(name));
    const free = source.names.filter((name) => !taken.has(name));
    const found = alike(open, to, free, from, level);
    for (const [name, like] of found) {
      const [only] = like;
      if (only === undefined) continue;
      const rivals = found.filter(([, others]) => others.includes(only));
      unclear.set(name, like);
      if (like.length > 1 || rivals.length > 1) continue;
      pairs.set(name, only);
      if (level > sure) loose.set(name, level === byMeaning ? 'meaning' : 'end');
      unclear.delete(name);
      taken.add(only);
    }
  }
  return { pairs, loose, unclear };
};
