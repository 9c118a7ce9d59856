/** A plan's query on PostgreSQL. Each use has a session of its own, in a read-only transaction that is never committed. */

import type { DatabaseSource } from '@perennial/domain/delivery/migration/plan/rules';
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { ident } from '../postgres/identifier.ts';
import { kinds, sizes } from '../postgres/introspect.ts';
import { rowDecoder } from '../postgres/row-decoder.ts';
import { oneStatement, openSession, textRows } from '../postgres/session.ts';
import type { QueryResult } from './port.ts';

export const postgresQuery = (
  source: DatabaseSource,
  connectionString: string,
  sql: string,
  table: string,
): QueryResult => {
  const { schema = 'public', timeZone } = source;
  const open = () => openSession({ connectionString, name: 'perennial-migration', schema, timeZone });
  const from = `FROM (${sql}\n) AS q`;

  const describe = async (client: pg.Client): Promise<ColumnInfo[]> => {
    await client.query('BEGIN READ ONLY');
    // Only one complete SELECT passes this, so the text cannot escape its parentheses in `from`.
    await oneStatement(client, `DECLARE perennial_query NO SCROLL CURSOR FOR ${sql}`);
    const { fields } = await client.query(`SELECT * ${from} LIMIT 0`);
    const types = await textRows(
      client,
      `SELECT typname, format_type(t.oid, ($2::int[])[i]) FROM generate_subscripts($1::oid[], 1) i
       JOIN pg_type t ON t.oid = ($1::oid[])[i] ORDER BY i`,
      [fields.map((field) => field.dataTypeID), fields.map((field) => field.dataTypeModifier)],
    );
    return fields.map(({ name, dataTypeModifier }, i) => {
      const [base = '', type = ''] = types[i]?.map(String) ?? [];
      return {
        name,
        type,
        kind: kinds[base] ?? 'other',
        ...sizes(base, dataTypeModifier),
        nullable: true,
        hasDefault: false,
        generated: false,
      };
    });
  };

  return {
    columns: async () => {
      const client = await open();
      return describe(client).finally(() => client.end());
    },
    read: async function* (columns, signal) {
      const client = await open();
      try {
        const money = (await describe(client)).filter(({ type }) => type === 'money').map(({ name }) => name);
        const list = columns.map((name) => (money.includes(name) ? `${ident(name)}::numeric` : ident(name)));
        const { raw, decode } = await rowDecoder(client, source);
        if (raw) await client.query("SET client_encoding = 'SQL_ASCII'");
        const query = `SELECT ${list.join(', ') || 'NULL'} ${from}`;
        yield* decode(copyOut(client, query, signal), { table, columns });
      } finally {
        await client.end();
      }
    },
  };
};
