/** The names of files and their columns in a plan's SQL. */
import type { TableInfo } from '@perennial/domain/migration/schema-info/rules';
import { ident } from '../postgres/identifier.ts';

/** Comments and strings, or else a quoted name, or else a word. PostgreSQL takes any non-ASCII character for a letter. */
const token =
  /--.*|\/\*[\s\S]*?\*\/|[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|\$\$[\s\S]*?\$\$|"((?:[^"]|"")+)"|([\w$\u0080-\uffff]+)/g;
const keyword =
  /^(?:ALL|AND|AS|ASC|BY|CASE|DATE|DAY|DESC|END|FROM|GROUP|IN|IS|LEFT|LIMIT|MONTH|ON|OR|ORDER|RIGHT|TEXT|TIME|TO|YEAR)$/;

export const namesIn = (sql: string): Set<string> =>
  new Set(
    [...sql.matchAll(token)].flatMap(
      ([, quoted, word]) => quoted?.replaceAll('""', '"') ?? (word ? [word, word.toLowerCase()] : []),
    ),
  );

/** Quotes names such as `FQty`, which PostgreSQL would look up in lower case. */
export const quoteNames = (sql: string, tables: readonly TableInfo[]): string => {
  const names = new Set(
    tables.flatMap(({ name, columns }) => [name, ...columns.map((column) => column.name)]),
  );
  return sql.replaceAll(token, (text: string, _quoted, word: string | undefined, at: number) =>
    word && names.has(word) && /[A-Z]/.test(word) && !keyword.test(word) && sql[at + text.length] !== '('
      ? ident(word)
      : text,
  );
};
