/** The names of files and their columns in a plan's SQL. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { tokensOf } from '@perennial/domain/platform/sql/tokens';
import { ident } from '../postgres/identifier.ts';

const part = /"[^"]+"|[^.]+/g;
const keyword =
  /^(?:ALL|AND|AS|ASC|BY|CASE|DATE|DAY|DESC|END|FROM|GROUP|IN|IS|LEFT|LIMIT|MONTH|ON|OR|ORDER|RIGHT|TEXT|TIME|TO|YEAR)$/;

const nameTokens = (sql: string) => tokensOf('postgresql', sql).filter(({ path }) => path.length > 0);

/** Each name as it is written, and as PostgreSQL folds it. A table's own name may have a dot, as `Sales.Order` does. */
export const namesIn = (sql: string): Set<string> =>
  new Set(
    nameTokens(sql).flatMap(({ path, start, end }) => {
      const written = sql.slice(start, end);
      return [...path, written, ...written.split('.')];
    }),
  );

/** Quotes names such as `FQty`, which PostgreSQL would look up in lower case. */
export const quoteNames = (sql: string, tables: readonly TableInfo[]): string => {
  const names = new Set(
    tables.flatMap(({ name, columns }) => [name, ...columns.map((column) => column.name)]),
  );
  const quote = (word: string): string =>
    names.has(word) && /[A-Z.]/.test(word) && !keyword.test(word) ? ident(word) : word;
  let quoted = sql;
  for (const { start, end } of nameTokens(sql).reverse()) {
    if (sql[end] === '(') continue;
    const written = sql.slice(start, end);
    quoted =
      quoted.slice(0, start) +
      (names.has(written) ? quote(written) : written.replaceAll(part, quote)) +
      quoted.slice(end);
  }
  return quoted;
};
