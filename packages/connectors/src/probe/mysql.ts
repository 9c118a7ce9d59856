import type { Socket } from 'node:net';
import { addressOf } from '../database/mysql/address.ts';
import type { Reader } from './reader.ts';

const reading = /^(?:USAGE|SELECT|SHOW VIEW|SHOW DATABASES|PROCESS|REPLICATION CLIENT|\w+ MONITOR)$/;

const privilegesIn = (grant: string): string[] =>
  /^GRANT (.+?) ON /.exec(grant.replace(/ \(.*?\)/g, ''))?.[1]?.split(', ') ?? [];

const textOf = (cell: unknown): string | null =>
  cell === null
    ? null
    : typeof cell === 'object' && !Buffer.isBuffer(cell)
      ? JSON.stringify(cell)
      : String(cell);

const rowsOf = (result: unknown): (string | null)[][] =>
  Array.isArray(result) ? result.map((row) => [row].flat().map(textOf)) : [];

export const mysqlReader = async (url: string, socket: Socket, timeoutMs: number): Promise<Reader> => {
  const { socketPath, ...address } = addressOf(url);
  if (socketPath !== undefined) throw new Error('A database is named by host and port');
  const { default: mysql } = await import('mysql2/promise');
  const client = await mysql.createConnection({
    ...address,
    stream: () => socket.connect(address.port ?? 3306, address.host ?? ''),
    ...{ rowsAsArray: true, dateStrings: true, supportBigNumbers: true, bigNumberStrings: true },
  });
  // A lost connection also rejects the running query.
  client.on('error', () => undefined);
  const run = async (sql: string) => rowsOf((await client.query(sql))[0]);
  const isMariadb = (await run('SELECT VERSION()'))[0]?.[0]?.includes('MariaDB');
  await run(
    isMariadb ? `SET max_statement_time = ${timeoutMs / 1_000}` : `SET max_execution_time = ${timeoutMs}`,
  );
  await run('SET SESSION TRANSACTION READ ONLY');
  return {
    writePrivilege: async () => {
      const found = (await run('SHOW GRANTS'))
        .flatMap(([grant]) => privilegesIn(grant ?? ''))
        .find((one) => !reading.test(one));
      return found && `has the privilege ${found}`;
    },
    read: async (query, values, limit) => {
      await run(`SET sql_select_limit = ${limit}`);
      const [result, fields] = await client.execute(query, [...values]);
      if (!Array.isArray(result)) throw new Error('The statement returns no rows; only a query is allowed');
      return { columns: fields.map(({ name }) => name), rows: rowsOf(result).slice(0, limit) };
    },
    finish: async () => void (await run('ROLLBACK')),
    close: () => client.end(),
  };
};
