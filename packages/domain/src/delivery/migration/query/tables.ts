/** Finds the tables and columns of the source that a plan's queries name. */
import { isOneOf, type Token, tokensOf } from '../../../platform/sql/tokens.ts';
import { tablesRead } from '../check/reads.ts';
import type { Plan, SourceQuery } from '../plan/rules.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';

/** Staged files are queried in PostgreSQL. */
export const tokensIn = ({ engine }: SchemaInfo, sql: string): Token[] =>
  tokensOf(engine === 'mysql' ? 'mysql' : 'postgresql', sql);

const named = <T extends { name: string }>(all: readonly T[], name = ''): T | undefined =>
  all.find((one) => one.name === name) ?? all.find((one) => one.name.toLowerCase() === name);

export const tableAt = ({ tables }: SchemaInfo, { path }: Token): TableInfo | undefined => {
  const stored = tables.filter(({ query }) => !query);
  return named(stored, path.join('.')) ?? named(stored, path.at(-1));
};

export const columnAt = ({ columns }: TableInfo, { path }: Token): ColumnInfo | undefined =>
  named(columns, path.at(-1));

/** Only names in a FROM clause count: a column or an alias may have the name of another table. */
export const tablesIn = (source: SchemaInfo, tokens: readonly Token[]): TableInfo[] => {
  const inFrom = [false];
  const found = tokens.flatMap((token, at) => {
    const isTable = inFrom.at(-1) === true && isOneOf(tokens[at - 1], 'from join straight_join only , (');
    if (token.text === '(') inFrom.push(isTable);
    else if (token.text === ')') inFrom.pop();
    else if (isOneOf(token, 'from select where group having order'))
      inFrom.splice(-1, 1, token.text === 'from');
    else if (isTable) return tableAt(source, token) ?? [];
    return [];
  });
  return [...new Set(found)];
};

export const tablesOfQuery = (query: SourceQuery, source: SchemaInfo): TableInfo[] =>
  'sql' in query
    ? tablesIn(source, tokensIn(source, query.sql))
    : source.tables.filter(({ name }) => name === query.from);

/** By table, the columns that the plan's queries name. A query that no entry reads moves nothing, and does not count. */
export const queriedTables = (
  { queries = [], tables }: Pick<Plan, 'queries' | 'tables'>,
  source: SchemaInfo,
): Map<string, Set<string>> => {
  const found = new Map<string, Set<string>>();
  for (const query of queries.filter(({ name }) => tables.some((entry) => tablesRead(entry).has(name)))) {
    const tokens = 'sql' in query ? tokensIn(source, query.sql) : [];
    const takesAll = tokens.some(({ text }, at) => text === '*' && isOneOf(tokens[at - 1], 'select . ,'));
    for (const table of tablesOfQuery(query, source)) {
      const columns = takesAll ? table.columns : tokens.flatMap((token) => columnAt(table, token) ?? []);
      const names = 'sql' in query ? columns.map(({ name }) => name) : [...query.groupBy, ...query.sum];
      found.set(table.name, new Set([...(found.get(table.name) ?? []), ...names]));
    }
  }
  return found;
};
