/** Works out how each table takes part in a query, so that the source can count what becomes of its rows. */
import { isOneOf, type Token } from '../../../platform/sql/tokens.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { type Joined, type Select, selectsOf } from './clauses.ts';
import { columnAt, tableAt, tablesIn, tokensIn } from './tables.ts';

/** One table of a FROM clause. All strings are SQL. */
export type TracedTable = {
  table: TableInfo;
  /** The table alone, with its alias. */
  relation: string;
  alias: string;
  /** The conditions on this table alone. */
  own: string[];
  /** All tables and their join conditions, without any filter. Absent if nothing is joined. */
  joined?: string;
  filters: string[];
  /** The parts of a query that has a HAVING. */
  having?: { columns: string; groups: string; condition: string };
};

/** A column of the result. `isPlain`: it is one column or its sum, with no formula. */
export type Output = {
  name: string;
  inputs: { of: TracedTable; column: ColumnInfo }[];
  isPlain: boolean;
  isSum: boolean;
  isProduct: boolean;
};

export type TracedSelect = { tables: TracedTable[]; outputs: Output[]; isGrouped: boolean };

/** `consulted`: tables that only a condition's subquery reads. */
export type Trace = { selects: TracedSelect[]; untraced: TableInfo[]; consulted: TableInfo[] };

type Member = Joined & { table: TableInfo | undefined };

const hasSubquery = (tokens: readonly Token[]): boolean => tokens.some(({ text }) => text === 'select');
const isJoinedBy = ({ operator }: Joined, words: string): boolean =>
  operator.some((one) => isOneOf(one, words));

const memberOf = (members: readonly Member[], token: Token): Member | undefined =>
  token.path.length > 1
    ? members.find(({ alias }) => alias?.path.at(-1) === token.path.at(-2))
    : members.find(({ table }) => table && columnAt(table, token));

const tablesOf = (sql: string, select: Select, members: readonly Member[]): Map<Member, TracedTable> => {
  const text = (tokens: readonly Token[]): string =>
    tokens.length === 0 ? '' : sql.slice(tokens[0]?.start, tokens.at(-1)?.end);
  const all = (conditions: Token[][]): string =>
    ['1 = 1', ...conditions.map((one) => `(${text(one)})`)].join(' AND ');
  const named = new Map(
    [...select.where, ...members.flatMap(({ on }) => on)].map((condition) => [
      condition,
      new Set(hasSubquery(condition) ? [] : condition.flatMap((token) => memberOf(members, token) ?? [])),
    ]),
  );
  const namedBy = (condition: Token[]): Set<Member> => named.get(condition) ?? new Set();

  // `JOIN bill ON … AND bill.state = 'posted'` filters on purpose, which is no fault of the join.
  const keepsOn = members.some((one) => isJoinedBy(one, 'right full') || !one.table);
  const movedOn = members
    .flatMap((one) => (keepsOn || isJoinedBy(one, 'left') ? [] : one.on))
    .filter((one) => namedBy(one).size === 1);
  const joinsInWhere = members.slice(1).some(({ on, using }) => on.length + using.length === 0);
  const links = joinsInWhere ? select.where.filter((one) => keepsOn || namedBy(one).size > 1) : [];
  const filters = [...movedOn, ...select.where.filter((one) => !links.includes(one))];
  const from = members.map(({ operator, relation, using, on }) => {
    const condition = on.length > 0 ? `ON ${all(on.filter((one) => !movedOn.includes(one)))}` : text(using);
    return `${text(operator)} ${text(relation)} ${condition}`;
  });

  const traced = new Map<Member, TracedTable>();
  for (const member of members) {
    const { table, relation, alias, on } = member;
    if (!table || !alias) continue;
    const own = [...select.where, ...movedOn, ...on].filter(
      (one) => namedBy(one).size === 1 && namedBy(one).has(member),
    );
    traced.set(member, {
      table,
      relation: text(relation),
      alias: text([alias]),
      own: own.map(text),
      filters: filters.map(text),
      ...(members.length > 1 && { joined: `${from.join(' ')} WHERE ${all(links)}` }),
      ...(select.having && {
        having: {
          columns: text(select.items.flat()),
          groups: text(select.having.groups),
          condition: text(select.having.condition),
        },
      }),
    });
  }
  return traced;
};

/** These leave the total of a column as it is. */
const neutral = 'sum coalesce ifnull cast as numeric decimal ( ) , : 0';

const outputsOf = (
  item: Token[],
  members: readonly Member[],
  traced: ReadonlyMap<Member, TracedTable>,
): Output[] => {
  const last = item.at(-1);
  if (last?.text === '*')
    return [...traced]
      .filter(([{ alias }]) => item.length === 1 || alias?.text === item[0]?.text)
      .flatMap(([, of]) => of.table.columns.map((column) => ({ of, column })))
      .map((input) => ({
        name: input.column.name,
        inputs: [input],
        isPlain: true,
        isSum: false,
        isProduct: false,
      }));
  const hasAlias = item.length > 1 && last?.path.length === 1 && !isOneOf(item.at(-2), '+ - * / :');
  const formula = hasAlias ? item.slice(0, -1) : item;
  const inputs = (hasSubquery(formula) ? [] : formula).flatMap((token, at) => {
    const member = formula[at + 1]?.text === '(' ? undefined : memberOf(members, token);
    const of = member && traced.get(member);
    const column = of && columnAt(of.table, token);
    return of && column ? { of, column } : [];
  });
  return [
    {
      name: (hasAlias ? last : item[0])?.path.at(-1) ?? '',
      inputs: inputs.filter((one, i) => inputs.findIndex(({ column }) => column === one.column) === i),
      isPlain: inputs.length === 1 && formula.filter((token) => !isOneOf(token, neutral)).length === 1,
      isSum: formula.some(({ text }) => text === 'sum'),
      isProduct: formula.some((token) => isOneOf(token, '* /')),
    },
  ];
};

export const traceQuery = (sql: string, source: SchemaInfo): Trace => {
  const tokens = tokensIn(source, sql);
  const parsed = selectsOf(tokens);
  if (parsed.length === 0) return { selects: [], untraced: tablesIn(source, tokens), consulted: [] };
  const selects = parsed.map((select): TracedSelect => {
    const members = select.joins.map((one) => ({
      ...one,
      table: one.relation[0] && tableAt(source, one.relation[0]),
    }));
    const traced = tablesOf(sql, select, members);
    const outputs = select.items.flatMap((item) => outputsOf(item, members, traced));
    return { tables: [...traced.values()], outputs, isGrouped: select.isGrouped };
  });
  // The first branch of a UNION names the columns.
  for (const { outputs } of selects)
    for (const [i, output] of outputs.entries()) output.name = selects[0]?.outputs[i]?.name ?? '';
  const direct = selects.flatMap(({ tables }) => tables.map(({ table }) => table));
  const inSubqueries = (parts: Token[][]): TableInfo[] => parts.flatMap((part) => tablesIn(source, part));
  const feeding = inSubqueries(
    parsed.flatMap(({ items, joins }) => [...items, ...joins.map((one) => one.relation)]),
  );
  const tested = inSubqueries(
    parsed.flatMap(({ where, joins }) => [...where, ...joins.flatMap((one) => one.on)]),
  );
  const others = tablesIn(source, tokens).filter(
    (table) => feeding.includes(table) || !direct.includes(table),
  );
  const { consulted = [], untraced = [] } = Object.groupBy(others, (table) =>
    tested.includes(table) && !feeding.includes(table) ? 'consulted' : 'untraced',
  );
  return { selects, untraced, consulted };
};
