/** One table of a drafted plan: its columns paired, its keys chosen. */

import { columnOf, isComputed, sameSet, uniqueKeys } from '../check/find.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { ColumnPlan, TablePlan } from '../plan/rules.ts';
import { isFileKind } from '../plan/source-kind.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { guessColumn } from './guess.ts';
import { keyPair, referencePairs } from './keys.ts';
import { wordsOf } from './meaning.ts';
import { columnPrefix, exactMatches, type Guessed, type Matches, matchNames, type Renamed } from './names.ts';
import { draftSheetColumn } from './sheets.ts';

export type DraftTable = {
  table: TablePlan;
  from: TableInfo;
  to: TableInfo;
  /** Comments for the author, by the target's column. */
  notes: Map<string, string[]>;
  open: string[];
  /** Source columns without a partner, as `table.column`. */
  unread: string[];
  head?: string;
};

const notNullKeys = (table: TableInfo): string[][] =>
  uniqueKeys(table).filter((key) =>
    key.every((name) => table.columns.some((column) => column.name === name && !column.nullable)),
  );

/**
 * Chooses an upsert key among the mapped columns, since target-generated IDs match nothing in the source. The
 * table is keyless if the target has no key, or only a generated one while the source has none or no change will follow.
 */
const keysOf = (
  from: TableInfo,
  to: TableInfo,
  mapped: ReadonlySet<string>,
  isLoadedOnce: boolean,
): Pick<TablePlan, 'key' | 'upsertKey'> => {
  const key = from.primaryKey.length === 0 ? notNullKeys(from)[0] : undefined;
  const late = (one: string[]) => to.deferrable?.some((key) => sameSet(key, one)) === true;
  const written = notNullKeys(to).find((one) => one.every((name) => mapped.has(name)) && !late(one));
  const isUnnamed = isLoadedOnce || notNullKeys(from).length === 0;
  const isOwn = (name: string) => isUnnamed && !mapped.has(name) && columnOf(to, name)?.hasDefault === true;
  const none = notNullKeys(to).every((one) => one.some(isOwn)) ? [] : undefined;
  const upsertKey = written === to.primaryKey ? undefined : (written ?? none);
  return { ...(key ? { key } : {}), ...(upsertKey ? { upsertKey } : {}) };
};

/** A view has no key of its own: its rows are ordered by what becomes the target's. */
const viewKey = (
  from: TableInfo,
  to: TableInfo,
  pairs: ReadonlyMap<string, string>,
): Pick<TablePlan, 'key'> => {
  const key = to.primaryKey.flatMap((name) => pairs.get(name) ?? []);
  return from.view && key.length > 0 && key.length === to.primaryKey.length ? { key } : {};
};

const isId = (name: string): boolean => wordsOf(name).at(-1) === 'id' || /(内码|ID)$/.test(name);

/** A category's name has the meaning of `category_id`, but needs a lookup. Such a pair becomes a question. */
const withoutNamesForIds = (matches: Matches, from: TableInfo, to: TableInfo): Matches => {
  const [pairs, unclear] = [new Map(matches.pairs), new Map(matches.unclear)];
  for (const [target, source] of matches.pairs) {
    const isName = columnOf(from, source)?.kind === 'text' && !isId(source);
    const takesId = columnOf(to, target)?.kind === 'integer' && isId(target);
    if (matches.loose.get(target) !== 'meaning' || !isName || !takesId) continue;
    pairs.delete(target);
    unclear.set(target, [`a lookup of ${source}`]);
  }
  return { ...matches, pairs, unclear };
};

export const guesses: Record<Guessed | 'key' | 'reference', string> = {
  end: 'matched by the end of its name alone: is it this one?',
  meaning: 'matched by what its name means: is it this one?',
  key: 'matched because each is the key of its table: is it this one?',
  reference: 'matched because both refer to the same table: is it this one?',
};

/** `tables`: the source's by the target's. `renamed`: given where the run creates the target. */
type Pairing = { name: string; tables: ReadonlyMap<string, string>; renamed: Renamed | undefined };

export const draftTable = (
  from: TableInfo,
  to: TableInfo,
  { name, tables, renamed }: Pairing,
  { source, target, zone }: { source: SchemaInfo; target: SchemaInfo; zone: string },
): DraftTable => {
  const names = (table: TableInfo) => table.columns.map((column) => column.name);
  const side = (table: TableInfo) => ({
    names: names(table),
    prefix: columnPrefix(names(table), table.name),
    own: table.name,
  });
  const matches = renamed ? exactMatches(names(to), renamed) : matchNames(side(from), side(to));
  const { pairs: named, loose, unclear } = withoutNamesForIds(matches, from, to);
  const keys = keyPair(from, to, named);
  const known = new Map([...named, ...keys]);
  const references = referencePairs(from, to, { columns: known, tables });
  const pairs = new Map([...known, ...references]);
  const guessed = new Map<string, keyof typeof guesses>([
    ...loose,
    ...keys.map(([column]) => [column, 'key'] as const),
    ...references.map(([column]) => [column, 'reference'] as const),
  ]);
  const columns: ColumnPlan[] = [];
  const notes = new Map<string, string[]>();
  const open: string[] = [];
  const read = new Set<string>();
  for (const column of to.columns) {
    const match = from.columns.find((one) => one.name === pairs.get(column.name));
    const guess = match ? guessColumn(match, column, { engine: source.engine, zone }) : undefined;
    if (match && guess && 'column' in guess) {
      const why = guessed.get(column.name);
      const said = [...(why === undefined ? [] : [guesses[why]]), ...guess.notes];
      if (said.length > 0) notes.set(column.name, said);
      columns.push(draftSheetColumn(guess.column, match.name, column, from.sheet));
      read.add(match.name);
    } else if (!isComputed(column)) {
      const must = column.nullable || column.hasDefault ? '' : ', must be given';
      const why = guess && 'never' in guess ? `: ${guess.never}` : '';
      const like = unclear.get(column.name);
      const choice = like ? `: is it ${like.join(' or ')}?` : '';
      open.push(`open: ${column.name} (${column.type}${must})${why}${choice}`);
    }
  }
  const left = from.columns.filter((one) => !read.has(one.name)).map((one) => one.name);
  if (left.length > 0) open.push(`not read of ${from.name}: ${left.join(', ')}`);
  const ordered = {
    ...viewKey(from, to, pairs),
    ...keysOf(from, to, new Set(columns.map((column) => column.to)), target.engine === 'mysql'),
  };
  const keyless = from.primaryKey.length === 0 && ordered.key === undefined;
  const isCapturable = !(
    from.view ||
    from.unlogged ||
    from.noReplicaIdentity ||
    from.generatedReplicaIdentity
  );
  if (from.noReplicaIdentity && !keyless)
    open.push(
      'Compared in full inside the freeze. For a shorter freeze, give it a replica identity and remove `delta`.',
    );
  const log = !isFileKind(source.engine) && isCapturable && !keyless && !isKeyless(ordered);
  const table: TablePlan = {
    name,
    from: from.name,
    to: to.name,
    ...ordered,
    columns,
    delta: log ? { by: 'log' } : { by: 'none' },
    ...(from.view && { back: 'listed' }),
  };
  return { table, from, to, notes, open, unread: left.map((column) => `${from.name}.${column}`) };
};
