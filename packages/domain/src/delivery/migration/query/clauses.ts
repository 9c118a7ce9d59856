/**
 * Cuts a SELECT into its clauses. Expressions stay as their author wrote them, so that the source's server, and no parser
 * of ours, decides what they mean.
 */
import { isOneOf, type Token } from '../../../platform/sql/tokens.ts';

/** Beyond these, tracing would take minutes. MySQL itself joins at most 61 tables. */
const limits = { depth: 100, joinedTables: 100 };

/** How many brackets and CASEs are open after each token. */
const depthsOf = (tokens: readonly Token[]): number[] => {
  let depth = 0;
  return tokens.map((token) => {
    if (isOneOf(token, '( [ case')) depth += 1;
    else if (isOneOf(token, ') ] end') && depth > 0) depth -= 1;
    return depth;
  });
};

/** The positions of the tokens outside any brackets and CASE. */
const outermost = (tokens: readonly Token[]): number[] =>
  depthsOf(tokens).flatMap((depth, at, all) => (depth === 0 && (all[at - 1] ?? 0) === 0 ? at : []));

/** Each part but the first begins with the token at which it was cut. */
const cutAt = (tokens: readonly Token[], isCut: (at: number) => boolean): Token[][] =>
  [0, ...outermost(tokens).filter((at) => at > 0 && isCut(at))].map((at, i, all) =>
    tokens.slice(at, all[i + 1]),
  );

const split = (tokens: readonly Token[], isSeparator: (at: number) => boolean): Token[][] =>
  cutAt(tokens, isSeparator).map((part, i) => part.slice(i === 0 ? 0 : 1));

const hasOutermost = (tokens: readonly Token[], words: string): boolean =>
  outermost(tokens).some((at) => isOneOf(tokens[at], words));

/** The conditions that AND connects. */
const conditionsOf = (tokens: readonly Token[]): Token[][] => {
  if (tokens.length === 0) return [];
  if (tokens[0]?.text === '(' && tokens[1]?.text !== 'select' && outermost(tokens).length === 0)
    return conditionsOf(tokens.slice(1, -1));
  if (hasOutermost(tokens, 'or xor |')) return [[...tokens]];
  let isRange = false;
  return split(tokens, (at) => {
    if (!isOneOf(tokens[at], 'and between')) return false;
    const isSeparator = !isRange && isOneOf(tokens[at], 'and');
    isRange = isOneOf(tokens[at], 'between');
    return isSeparator;
  });
};

export type Joined = {
  /** Such as LEFT JOIN, or a comma. Empty for the first table. */
  operator: Token[];
  /** A name or a subquery, with its alias. */
  relation: Token[];
  /** The name that its columns are qualified with. */
  alias: Token | undefined;
  using: Token[];
  on: Token[][];
};

const joinWords = ', join straight_join inner left right full outer cross natural';

/** Servers print a view's joins as `((a JOIN b) JOIN c)`. Joins bind from the left, so these brackets change nothing. */
const withoutLeadingBrackets = (tokens: readonly Token[]): readonly Token[] => {
  if (tokens[0]?.text !== '(' || tokens.some(({ text }) => text === 'select')) return tokens;
  const next = outermost(tokens)[0] ?? tokens.length;
  const hasAlias = next < tokens.length && !isOneOf(tokens[next], joinWords);
  return hasAlias ? tokens : withoutLeadingBrackets([...tokens.slice(1, next - 1), ...tokens.slice(next)]);
};

const joinsOf = (tokens: readonly Token[]): Joined[] => {
  const isOperator = (at: number): boolean =>
    isOneOf(tokens[at], joinWords) && !(isOneOf(tokens[at], 'left right') && tokens[at + 1]?.text === '(');
  return cutAt(tokens, (at) => isOperator(at) && !isOperator(at - 1)).map((part) => {
    const start = part.findIndex((token) => !isOneOf(token, joinWords));
    const rest = part.slice(start);
    const [relation = [], condition = []] = cutAt(rest, (at) => isOneOf(rest[at], 'on using'));
    const names = outermost(relation).flatMap((at) =>
      isOneOf(relation[at], 'as') ? [] : (relation[at] ?? []),
    );
    const isOn = isOneOf(condition[0], 'on');
    return {
      operator: part.slice(0, start),
      relation,
      alias: names[1] ?? names[0],
      using: isOn ? [] : condition,
      on: isOn ? conditionsOf(condition.slice(1)) : [],
    };
  });
};

export type Select = {
  items: Token[][];
  joins: Joined[];
  where: Token[][];
  /** Several rows may become one. */
  isGrouped: boolean;
  /** `groups`: everything from FROM to the end of GROUP BY. */
  having?: { groups: Token[]; condition: Token[] };
};

const selectOf = (tokens: readonly Token[]): Select | undefined => {
  const clauses = cutAt(
    tokens,
    (at) =>
      isOneOf(tokens[at], 'from where group having window order') &&
      !isOneOf(tokens[at - 1], 'distinct within'),
  );
  const [list, from, where, group, having] = ['select', 'from', 'where', 'group', 'having'].map(
    (word) => clauses.find(([first]) => first?.text === word) ?? [],
  ) as [Token[], Token[], Token[], Token[], Token[]];
  const isDistinct = isOneOf(list[1], 'distinct');
  if (list.length === 0 || from.length === 0 || isOneOf(list[2], 'on')) return undefined;
  const columns = list.slice(isDistinct ? 2 : 1);
  const isSummed =
    columns.some((token, at) => isOneOf(token, 'sum count') && columns[at + 1]?.text === '(') &&
    !columns.some((token) => isOneOf(token, 'select over'));
  const joins = joinsOf(withoutLeadingBrackets(from.slice(1)));
  if (joins.length > limits.joinedTables) return undefined;
  return {
    items: split(columns, (at) => columns[at]?.text === ','),
    joins,
    where: conditionsOf(where.slice(1)),
    isGrouped: isDistinct || isSummed || group.length > 0,
    ...(having.length > 0 && {
      having: { groups: [...from, ...where, ...group], condition: having.slice(1) },
    }),
  };
};

/**
 * The branches of a UNION ALL, or the one SELECT. Empty if the query is too complex, or picks or adds rows in a way
 * that cannot be traced.
 */
export const selectsOf = (all: readonly Token[]): Select[] => {
  const tokens = all.filter(({ text }) => text !== ';');
  if (depthsOf(tokens).some((depth) => depth > limits.depth)) return [];
  if (hasOutermost(tokens, 'with limit offset fetch except intersect rollup cube grouping')) return [];
  const selects = split(tokens, (at) => isOneOf(tokens[at], 'union')).map((branch, i) => {
    if (i === 0) return selectOf(branch);
    return isOneOf(branch[0], 'all') ? selectOf(branch.slice(1)) : undefined;
  });
  return selects.every((one) => one !== undefined) ? selects : [];
};
