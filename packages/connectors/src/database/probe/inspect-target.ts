import type { Right } from '@perennial/domain/delivery/migration/check/rules';
import type pg from 'pg';
import { ledgerSchema } from '../ledger/tables.ts';
import { isOneOf, nameSql, qualified } from '../postgres/identifier.ts';
import { maySeeOthers } from '../postgres/server.ts';
import { policies, textRows } from '../postgres/session.ts';
import { freeSpace } from './free-space.ts';

export type TargetFacts = {
  /** 0 or 1: whether a table holds anything. */
  rows: Record<string, number>;
  rights: Record<string, Right[]>;
  /** Tables restricted by row-level security. */
  policed: string[];
  /** Whether the user can write or create the ledger. */
  ledger: boolean;
  /** Whether the user can see standby lag. */
  seesLag: boolean;
  /** Roles available to SET ROLE. */
  roles: string[];
  /** Bytes; absent where the server does not tell. */
  diskFree?: number;
};

/** Tables on which row-level security restricts the user. */
export const rowSecurityTables = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<string[]> => {
  const known = await textRows(client, `SELECT name FROM pg_catalog.pg_settings WHERE name = '${policies}'`);
  // A server before version 9.5.
  if (known.length === 0) return [];
  const rows = await textRows(
    client,
    `SELECT ${nameSql(schema)} FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
     WHERE ${isOneOf(schema, tables)} AND row_security_active(c.oid) ORDER BY 1`,
  );
  return rows.flatMap(([name]) => (name ? [name] : []));
};

const checkedRights: readonly Right[] = ['select', 'insert', 'update', 'delete', 'truncate'];

export const rightsOn = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<Record<string, Right[]>> => {
  // A table that does not exist is reported by the check of the plan itself.
  const rows = await textRows(
    client,
    `SELECT ${nameSql(schema)}, ${checkedRights.map((right) => `has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, '${right}')`).join(', ')}
     FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ${isOneOf(schema, tables)} AND c.relkind IN ('r', 'p', 'f', 'v', 'm')`,
  );
  return Object.fromEntries(
    rows.map(([table, ...held]) => [table, checkedRights.filter((_, i) => held[i] === 't')]),
  );
};

const isReadable = (rights: readonly Right[] | undefined): boolean => rights?.includes('select') ?? false;

const ledgerFits = async (client: pg.Client): Promise<boolean> => {
  const [row] = await textRows(
    client,
    `SELECT CASE WHEN n.oid IS NULL THEN has_database_privilege(current_database(), 'CREATE')
                 ELSE has_schema_privilege(n.oid, 'CREATE') AND has_schema_privilege(n.oid, 'USAGE') END
     FROM (SELECT 1) AS one LEFT JOIN pg_namespace n ON n.nspname = $1`,
    [ledgerSchema],
  );
  return row?.[0] === 't';
};

const rolesOf = async (client: pg.Client): Promise<string[]> => {
  const rows = await textRows(client, "SELECT rolname FROM pg_roles WHERE pg_has_role(oid, 'MEMBER')");
  return rows.flatMap(([name]) => (name ? [name] : []));
};

/** Reads the target's privileges and state for the tables that are written or referenced. */
export const inspectTarget = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<TargetFacts> => {
  const rights = await rightsOn(client, schema, tables);
  const policed = await rowSecurityTables(client, schema, tables);
  const rows: Record<string, number> = {};
  for (const table of tables) {
    if (!isReadable(rights[table]) || policed.includes(table)) continue;
    const [row] = await textRows(
      client,
      `SELECT count(*) FROM (SELECT FROM ${qualified(schema, table)} LIMIT 1) AS one`,
    );
    rows[table] = Number(row?.[0] ?? 0);
  }
  const diskFree = await freeSpace(client);
  return {
    rows,
    rights,
    policed,
    ledger: await ledgerFits(client),
    seesLag: await maySeeOthers(client),
    roles: await rolesOf(client),
    ...(diskFree === undefined ? {} : { diskFree }),
  };
};
