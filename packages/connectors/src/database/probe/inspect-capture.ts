/** What change capture, the freeze and a rollback need of a PostgreSQL database. Reads the catalog only. */
import type { PostgresCaptureFacts } from '@perennial/domain/delivery/migration/check/rules';
import type pg from 'pg';
import { usesIn } from '../cutover/sequences.ts';
import { tableParams, withParts } from '../postgres/relations.ts';
import { textRows } from '../postgres/session.ts';

export const inspectCapture = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<PostgresCaptureFacts> => {
  // A run whose corrected plan is validated again already has its slot, which is not counted.
  const [about = []] = await textRows(
    client,
    `SELECT quote_ident(current_user), quote_ident(current_database()), pg_is_in_recovery(),
            has_database_privilege(current_database(), 'CREATE'), has_database_privilege(current_database(), 'TEMPORARY'),
            NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = $1 AND NOT has_schema_privilege(oid, 'CREATE')),
            current_setting('max_replication_slots'), 
            (SELECT count(*) FROM pg_replication_slots WHERE NOT (slot_name ~ '^r[0-9a-f]{20}$' AND database = current_database()))`,
    [schema],
  );
  const [user, database, standby, publishes, temporary, creates, maxSlots, usedSlots] = about;
  const parts = await textRows(
    client,
    `${withParts} SELECT name, min(c.relowner::regrole::text) FILTER (WHERE NOT pg_has_role(c.relowner, 'USAGE')),
       bool_or(c.relpersistence <> 'p' OR c.relkind = 'f')
     FROM part JOIN pg_class c USING (oid) WHERE c.relkind IN ('r', 'p', 'f') GROUP BY name ORDER BY name`,
    tableParams(schema, tables),
  );
  const uses = await usesIn(client, schema, tables);
  return {
    engine: 'postgres',
    user: user ?? '',
    database: database ?? '',
    schema,
    standby: standby === 't',
    createsInDatabase: publishes === 't',
    createsTemporary: temporary === 't',
    createsInSchema: creates === 't',
    slots: { max: Number(maxSlots), used: Number(usedSlots) },
    notOwned: parts.flatMap(([table, owner]) => (table && owner ? [{ table, owner }] : [])),
    unlogged: parts.flatMap(([table, , unlogged]) => (table && unlogged === 't' ? [table] : [])),
    sequences: uses.map(({ table, sequence, readable, writable }) => ({
      table,
      sequence,
      readable,
      writable,
    })),
  };
};
