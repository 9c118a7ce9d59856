/** Makes PostgreSQL compare texts as a collation of MySQL does. Source: MySQL reference manual, "Collation Naming Conventions". */
import { sqlText } from '@perennial/domain/delivery/migration/target/names';
import type { MysqlColumn } from './mysql-table.ts';

/** Declares an object that several tables use, once, and returns its SQL name. */
export type Declare = (wanted: string, statement: (name: string) => string) => string;

/** Whether `=` ignores trailing spaces. LIKE never does. */
export const padsSpaces = ({ collation = '' }: MysqlColumn): boolean =>
  !/nopad|0900|^binary$/.test(collation);

const withoutAccents = (form: string): string =>
  `upper(regexp_replace(normalize($1, ${form}), '[\\u0300-\\u036f]', '', 'g'))`;

/** SQL that maps texts which differ only in what the collation ignores to one text. */
export const folded = (sql: string, { collation = '', encoding }: MysqlColumn, declare: Declare): string => {
  if (!collation.endsWith('_ci')) return sql;
  if (encoding !== undefined || /^(gbk|gb2312|big5|ascii)_/.test(collation))
    return `upper(${sql} COLLATE "C")`;
  if (/_as_|^latin1_general|^gb18030/.test(collation)) return `upper(${sql})`;
  const [name, form] = /general|^latin/.test(collation)
    ? ['fold_case_accents', 'NFD']
    : ['fold_case_accents_width', 'NFKD'];
  const fold = declare(
    name,
    (one) =>
      `CREATE FUNCTION ${one}(text) RETURNS text IMMUTABLE LANGUAGE sql AS ${sqlText(`SELECT ${withoutAccents(form)}`)}`,
  );
  return `${fold}(${sql})`;
};
