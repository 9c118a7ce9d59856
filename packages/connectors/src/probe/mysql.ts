import { isUtf8 } from 'node:buffer';
import { isBlank, type Lexeme, lexSql } from '@perennial/domain/platform/sql/lexer';
import type { Query } from 'mysql2';
import { connectMysql } from '../database/mysql/connect.ts';
import type { GuardedSocket } from '../sql/guarded-socket.ts';
import type { Reader, Row } from './reader.ts';

const reading = /^(?:USAGE|SELECT|SHOW VIEW|SHOW DATABASES|PROCESS|REPLICATION CLIENT|\w+ MONITOR)$/;

/** `mariadb-install-db` lets everybody write to `test` and `test_…`, which matters only if the site's database is one of them. */
const defaultGrant = / ON `test(?:\\_%)?`\.\* TO PUBLIC$/;

/** Such as `INSERT ON erp.*`, without the account, which a password's hash may follow. */
const writingIn = (grant: string): string[] => {
  const [, privileges, object] = /^GRANT (.+?) ON (.+?) TO /.exec(grant.replace(/ \(.*?\)/g, '')) ?? [];
  const writing = privileges?.split(', ').filter((one) => !reading.test(one)) ?? [];
  return writing.map((one) => `${one} ON ${object}${grant.endsWith(' TO PUBLIC') ? ' TO PUBLIC' : ''}`);
};

const textOf = (cell: unknown): string | null => {
  if (cell === null) return null;
  // Decoding would make different binary values equal.
  if (Buffer.isBuffer(cell)) return isUtf8(cell) ? cell.toString() : `\\x${cell.toString('hex')}`;
  return typeof cell === 'object' ? JSON.stringify(cell) : String(cell);
};

/** MySQL runs the text of a comment that begins with `/*!`, and MariaDB also with `/*M!`. */
const isIgnored = (lexeme: Lexeme): boolean => isBlank(lexeme) && !/^\/\*M?!/.test(lexeme.text);

const isQuery = (sql: string): boolean => {
  const first = lexSql('mysql', sql).find((lexeme) => !isIgnored(lexeme) && lexeme.text !== '(');
  return /^(?:SELECT|WITH|VALUES|TABLE|SHOW|CHECKSUM)$/i.test(first?.text ?? '');
};

const notQuery = 'The statement returns no rows; only a query is allowed';

/** Warnings: GROUP_CONCAT was cut, a value exceeded max_allowed_packet, MariaDB stopped at a row or recursion limit. */
const incompleteResult = [1260, 1301, 1931];

const rowsOf = (result: unknown): (string | null)[][] =>
  Array.isArray(result) ? result.map((row) => [row].flat().map(textOf)) : [];

export const mysqlReader = async (
  url: string,
  socket: GuardedSocket,
  timeoutMs: number,
  database?: string,
): Promise<Reader> => {
  const options = {
    ...(database && { database }),
    rowsAsArray: true,
    dateStrings: true,
    jsonStrings: true,
    supportBigNumbers: true,
    bigNumberStrings: true,
  };
  const connection = await connectMysql(url, options, (endpoint) => socket.openLink(endpoint));
  const client = connection.promise();
  const run = async (sql: string) => rowsOf((await client.query(sql))[0]);
  const stream = (query: Query, onRow: (row: Row) => void): Promise<[]> =>
    new Promise((resolve, reject) => {
      connection.once('error', reject);
      query
        .on('result', (row) => (Array.isArray(row) ? onRow(row.map(textOf)) : reject(new Error(notQuery))))
        .on('error', reject)
        .on('end', () => {
          connection.off('error', reject);
          resolve([]);
        });
    });
  // The server's init_connect may have replaced what the driver asked for. Users' queries rely on its collation.
  await run('SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci, autocommit = 1, sql_select_limit = ~0');
  const isMariadb = (await run('SELECT VERSION()'))[0]?.[0]?.includes('MariaDB');
  await run(
    isMariadb ? `SET max_statement_time = ${timeoutMs / 1_000}` : `SET max_execution_time = ${timeoutMs}`,
  );
  await run('SET SESSION TRANSACTION READ ONLY');
  return {
    writePrivilege: async () => {
      const isTest = /^test(?:_|$)/i.test((await run('SELECT DATABASE()'))[0]?.[0] ?? '');
      const [found] = (await run('SHOW GRANTS'))
        .map(([grant]) => grant ?? '')
        .filter((grant) => isTest || !defaultGrant.test(grant))
        .flatMap(writingIn);
      return found && `has the privilege ${found}`;
    },
    read: async (query, values, limit) => {
      await run(`SET sql_select_limit = ${limit}`);
      const [result, fields] = await client.execute(query, [...values]);
      if (!Array.isArray(result)) throw new Error(notQuery);
      return { columns: fields.map(({ name }) => name), rows: rowsOf(result).slice(0, limit) };
    },
    scan: async (query, onRow) => {
      // Either limit would shorten the result without an error.
      await run('SET sql_select_limit = 18446744073709551615, group_concat_max_len = 1073741824');
      await stream(connection.execute(query), onRow);
      const warning = (await run('SHOW WARNINGS')).find(([, code]) =>
        incompleteResult.includes(Number(code)),
      );
      if (warning) throw new Error(`The result is incomplete: ${warning[2]}`);
    },
    // A read-only transaction still permits SET GLOBAL, KILL and SELECT … INTO OUTFILE.
    requireQuery: async (query) => {
      if (!isQuery(query) || /(?:OUT|DUMP)FILE\s*['"/*#-]/i.test(query)) throw new Error(notQuery);
      await run('START TRANSACTION READ ONLY');
    },
    runOwn: (sql, onRow) => (onRow ? stream(connection.query(sql), onRow) : run(sql)),
    finish: async () => void (await run('ROLLBACK')),
    close: () => client.end(),
  };
};
