/** Maps the headings of a sheet to an importer's columns. Case, width, spaces and `_-.*:` do not matter. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { msg } from '@perennial/messages/message';
import { TableError } from './error.ts';
import { someOf } from './grid.ts';

/** The accepted headings of each column. */
export type Headings<C extends string> = Readonly<Record<C, readonly string[]>>;

export type Header = { line: number; headings: readonly string[] };

const normalize = (text: string): string =>
  halfWidth(text)
    .toLowerCase()
    .replaceAll(/[\s_.*:'"“”-]/g, '');

/** Looks up the word in a cell, such as a state, with the tolerance of a heading. A later entry wins. */
export const wordFinder = <Value>(
  entries: readonly (readonly [word: string, value: Value])[],
): ((text: string) => Value | undefined) => {
  const values = new Map(entries.map(([word, value]) => [normalize(word), value]));
  return (text) => values.get(normalize(text));
};

/** Returns the positions at which the header has a heading. */
export const positionFinder = (header: readonly string[]): ((heading: string) => number[]) => {
  const positions = Map.groupBy(header.keys(), (i) => normalize(header[i] ?? ''));
  return (heading) => positions.get(normalize(heading)) ?? [];
};

/** `rank` is the index of the heading among those of the column. */
type Match<C> = { column: C; rank: number };

const headingMatcher = <C extends string>(
  headings: readonly (readonly [C, readonly string[]])[],
  repeatable: readonly C[] = [],
): ((heading: string) => Match<C>[]) => {
  const matches = Map.groupBy(
    headings.flatMap(([column, names]) => names.map((name, rank) => ({ column, rank, name }))),
    ({ name }) => normalize(name),
  );
  return (heading) => {
    const key = normalize(heading);
    // Templates add hints (姓名（必填）), and spreadsheet programs number repeated headings (Comment.1).
    const withoutHint = key.replace(/\([^(]*\)$/, '');
    const withoutNumber = key.replace(/(?<!\d)\d+$/, '');
    return (
      matches.get(key) ??
      matches.get(withoutHint) ??
      matches.get(withoutNumber)?.filter(({ column }) => repeatable.includes(column)) ??
      []
    );
  };
};

const columnsIn = <C extends string>(headings: Headings<C>): C[] => Object.keys(headings) as C[];

/** Returns the column of a heading. A column's own name is accepted too. If two columns share a heading, the later wins. */
export const columnFinder = <C extends string>(
  headings: Headings<C>,
): ((heading: string) => C | undefined) => {
  const match = headingMatcher(columnsIn(headings).map((column) => [column, [column, ...headings[column]]]));
  return (heading) => match(heading).at(-1)?.column;
};

/** For the exports of other systems, which repeat headings and have several candidates for one column. */
export type ColumnRules<C extends string> = {
  /** Best first. Only the best one that the file has is read. */
  headings: Headings<C>;
  /** Headings that the user has chosen. They replace the column's own, and no other column takes them by default. */
  chosen: { readonly [column in C]?: readonly string[] | undefined };
  /** These take all of their headings, in the order of the file. */
  repeatable: readonly C[];
  /** These take all of their headings, best first. */
  withFallbacks: readonly C[];
};

const matchHeader = <C extends string>(
  header: readonly string[],
  { headings, chosen, repeatable }: ColumnRules<C>,
): (Match<C> & { position: number })[] => {
  const columns = columnsIn(headings);
  const choices = positionFinder(columns.flatMap((column) => chosen[column] ?? []));
  const accepted = (column: C): readonly string[] =>
    chosen[column] ?? headings[column].filter((heading) => choices(heading).length === 0);
  const match = headingMatcher(
    columns.map((column) => [column, accepted(column)]),
    repeatable,
  );
  return header.flatMap((heading, position) => match(heading).map((one) => ({ ...one, position })));
};

/** Returns the positions of each column in the header. */
export const mapColumns = <C extends string>(
  header: readonly string[],
  rules: ColumnRules<C>,
): Record<C, number[]> => {
  const matches = Map.groupBy(matchHeader(header, rules), ({ column }) => column);
  const taken = (column: C): { position: number }[] => {
    const found = matches.get(column) ?? [];
    if (rules.chosen[column] || rules.repeatable.includes(column)) return found;
    const ranked = found.toSorted((a, b) => a.rank - b.rank);
    return rules.withFallbacks.includes(column)
      ? ranked
      : ranked.filter(({ rank }) => rank === ranked[0]?.rank);
  };
  return Object.fromEntries(
    columnsIn(rules.headings).map((column) => [
      column,
      [...new Set(taken(column).map(({ position }) => position))],
    ]),
  ) as Record<C, number[]>;
};

/** The header's headings, for an error message. */
export const listHeadings = ({ headings }: Header): string =>
  someOf([...new Set(headings)].map((heading) => `"${heading.slice(0, 40)}"`));

/** @throws TableError if the header lacks a heading that the user has chosen. */
export const checkChosen = <C extends string>(header: Header, rules: ColumnRules<C>): void => {
  const matches = matchHeader(header.headings, rules);
  const absent = columnsIn(rules.headings).flatMap((column) =>
    (rules.chosen[column] ?? []).filter(
      (_, rank) => !matches.some((one) => one.column === column && one.rank === rank),
    ),
  );
  if (absent.length === 0) return;
  const message = msg('table.missingColumn', { wanted: absent.join(', '), found: listHeadings(header) });
  throw new TableError('header', message, header.line);
};

/** @throws TableError if the column is at several positions. */
export const checkSingle = (
  { line, headings }: Header,
  column: string,
  [first, second]: readonly number[],
): void => {
  if (first === undefined || second === undefined) return;
  const message = msg('table.duplicateColumn', {
    first: first + 1,
    second: second + 1,
    column,
    firstHeading: headings[first] ?? '',
    secondHeading: headings[second] ?? '',
  });
  throw new TableError('duplicate', message, line);
};
