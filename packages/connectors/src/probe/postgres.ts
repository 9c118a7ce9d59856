import { once } from 'node:events';
import pg from 'pg';
import { connectPostgres } from '../database/postgres/connect.ts';
import type { GuardedSocket } from '../sql/guarded-socket.ts';
import type { Reader, Row } from './reader.ts';

/**
 * Predefined roles count too: they write files, run programs or end other sessions. What an extension such as pg_cron
 * grants to everybody on its own tables does not count.
 */
const mayWrite = `
  SELECT 'is a superuser, or may become one' FROM pg_roles WHERE rolsuper AND pg_has_role(oid, 'MEMBER')
  UNION ALL
  SELECT 'is a member of ' || rolname FROM pg_roles
  WHERE rolname IN ('pg_write_server_files', 'pg_execute_server_program', 'pg_signal_backend') AND pg_has_role(oid, 'MEMBER')
  UNION ALL
  SELECT 'may change ' || c.oid::regclass FROM pg_class c
  WHERE relkind IN ('r', 'p') AND relpersistence <> 't' AND has_table_privilege(c.oid, 'INSERT, UPDATE, DELETE, TRUNCATE')
    AND (NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
      OR EXISTS (SELECT FROM unnest(ARRAY['INSERT', 'UPDATE', 'DELETE', 'TRUNCATE']) privilege
        WHERE has_table_privilege(c.oid, privilege) AND NOT has_table_privilege('public', c.oid, privilege)))
  LIMIT 1`;

/** The driver decodes the path with `decodeURI`, so it has no way to write `?` or `#`. */
const urlOfDatabase = (url: string, name: string): string => {
  if (/[?#]/.test(name)) throw new Error(`Cannot connect to database ${name}: its name contains ? or #`);
  return url.replace(/^(\w+:\/\/[^/?]*)[^?]*/, (_, server) => `${server}/${encodeURI(name)}`);
};

export const postgresReader = async (
  url: string,
  socket: GuardedSocket,
  timeoutMs: number,
  database?: string,
): Promise<Reader> => {
  const client = await connectPostgres(
    { connectionString: database ? urlOfDatabase(url, database) : url, application_name: 'perennial-check' },
    (endpoint) => socket.openLink(endpoint),
  );
  let transaction: Promise<unknown> | undefined;
  // A cursor is otherwise planned for its first rows.
  const begin = () =>
    (transaction ??= client.query(
      `BEGIN TRANSACTION READ ONLY; SET LOCAL statement_timeout = ${timeoutMs}; SET LOCAL cursor_tuple_fraction = 1`,
    ));
  await begin();
  const asText = (text: string): pg.QueryArrayConfig => ({
    text,
    rowMode: 'array',
    types: { getTypeParser: () => (raw: string) => raw },
  });
  const fetch = (text: string) => client.query<Row>(asText(text));
  const stream = async (text: string, onRow: (row: Row) => void): Promise<[]> => {
    // With a row listener, the driver does not collect the rows.
    await once(client.query(new pg.Query<Row>(asText(text)).on('row', onRow)), 'end');
    return [];
  };
  const declareCursor = async (query: string, values: readonly string[]): Promise<void> => {
    await begin();
    // The extended protocol takes one statement, and a cursor takes only SELECT, VALUES or TABLE.
    const statement = {
      queryMode: 'extended',
      text: `DECLARE probe NO SCROLL CURSOR FOR ${query}`,
      values: [...values],
    };
    await client.query(statement);
  };
  const finish = async (): Promise<void> => {
    transaction = undefined;
    await client.query('ROLLBACK');
  };
  return {
    writePrivilege: async () => (await begin().then(() => fetch(mayWrite))).rows[0]?.[0] ?? undefined,
    read: async (query, values, limit) => {
      await declareCursor(query, values);
      const { fields, rows } = await fetch(`FETCH ${limit} FROM probe`);
      return { columns: fields.map(({ name }) => name), rows };
    },
    scan: async (query, onRow) => {
      await declareCursor(query, []);
      await stream('FETCH ALL FROM probe', onRow);
    },
    runOwn: async (sql, onRow) => {
      await begin();
      if (onRow) return stream(sql, onRow).finally(finish);
      const results = await fetch(sql).finally(finish);
      return [results].flat().at(-1)?.rows ?? [];
    },
    finish,
    close: () => client.end(),
  };
};
