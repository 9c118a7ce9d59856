import type { Socket } from 'node:net';
import pg from 'pg';
import type { Reader } from './reader.ts';

/** Predefined roles count too: they write files, run programs or end other sessions. */
const mayWrite = `
  SELECT 'is a superuser, or may become one' FROM pg_roles WHERE rolsuper AND pg_has_role(oid, 'MEMBER')
  UNION ALL
  SELECT 'is a member of ' || rolname FROM pg_roles
  WHERE rolname IN ('pg_write_server_files', 'pg_execute_server_program', 'pg_signal_backend') AND pg_has_role(oid, 'MEMBER')
  UNION ALL
  SELECT 'may change ' || c.oid::regclass FROM pg_class c
  WHERE relkind IN ('r', 'p') AND relpersistence <> 't' AND has_table_privilege(c.oid, 'INSERT, UPDATE, DELETE, TRUNCATE')
  LIMIT 1`;

export const postgresReader = async (url: string, socket: Socket, timeoutMs: number): Promise<Reader> => {
  const client = new pg.Client({
    connectionString: url,
    stream: () => socket,
    application_name: 'perennial-check',
  });
  // A lost connection also rejects the running query.
  client.on('error', () => undefined);
  await client.connect();
  let transaction: Promise<unknown> | undefined;
  // A cursor is otherwise planned for its first rows.
  const begin = () =>
    (transaction ??= client.query(
      `BEGIN TRANSACTION READ ONLY; SET LOCAL statement_timeout = ${timeoutMs}; SET LOCAL cursor_tuple_fraction = 1`,
    ));
  await begin();
  const fetch = (text: string) =>
    client.query<(string | null)[]>({
      text,
      rowMode: 'array',
      types: { getTypeParser: () => (raw: string) => raw },
    });
  return {
    writePrivilege: async () => (await begin().then(() => fetch(mayWrite))).rows[0]?.[0] ?? undefined,
    read: async (query, values, limit) => {
      await begin();
      // The extended protocol takes one statement, and a cursor takes only SELECT, VALUES or TABLE.
      await client.query({
        ...{ queryMode: 'extended' },
        text: `DECLARE probe NO SCROLL CURSOR FOR ${query}`,
        values: [...values],
      });
      const { fields, rows } = await fetch(`FETCH ${limit} FROM probe`);
      return { columns: fields.map(({ name }) => name), rows };
    },
    finish: async () => {
      transaction = undefined;
      await client.query('ROLLBACK');
    },
    close: () => client.end(),
  };
};
