import { ident } from '../../mysql/identifier.ts';
import { createSql, type Table } from './describe.ts';
import { storedNames } from './rows.ts';
import type { Session } from './session.ts';

/** Takes each batch of a table without a key, whose rows could not be found again in the table itself. */
export const batchTable = 'perennial_batch';

/** With `sql_require_primary_key` or `innodb_force_primary_key`, even a temporary table needs a primary key. */
export const rowNumberKey = 'perennial_row bigint AUTO_INCREMENT PRIMARY KEY';

/** CREATE TABLE LIKE would fail on partitions and full-text indexes, which temporary tables cannot have. */
export const createCopy = async (session: Session, table: string, name: string): Promise<void> => {
  const lines = (await createSql(session, table)).split('\n');
  const end = lines.findIndex((line) => line.startsWith(')'));
  const indexes = name === batchTable ? 'FULLTEXT|SPATIAL|VECTOR|UNIQUE' : 'FULLTEXT|SPATIAL|VECTOR';
  const omitted = new RegExp(`^ +((${indexes}) KEY|CONSTRAINT .* FOREIGN KEY) `);
  const definitions = lines
    .slice(1, end)
    .flatMap((line) => (omitted.test(line) ? [] : line.replace(/,$/, '')));
  // A table can have only one counter.
  if (!definitions.some((line) => /^ +PRIMARY KEY | AUTO_INCREMENT\b/.test(line)))
    definitions.push(rowNumberKey);
  const charset = /DEFAULT CHARSET=\w+( COLLATE=\w+)?/.exec(lines[end] ?? '')?.[0] ?? '';
  await session.query(`DROP TEMPORARY TABLE IF EXISTS ${name}`);
  await session.query(
    `CREATE TEMPORARY TABLE ${name} (${definitions.join(',\n')}) ENGINE=InnoDB ROW_FORMAT=DYNAMIC ${charset}`,
  );
};

export const copyRows = (
  { query }: Session,
  { catalog }: Table,
  from: string,
  to: string,
): Promise<unknown> =>
  query(
    `INSERT INTO ${ident(to)} (${storedNames(catalog)}) SELECT ${storedNames(catalog)} FROM ${ident(from)}`,
  );
