/** Gives the application's role its privileges in the target, and checks that it has them. */
import type { TablePrivilege } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { usesIn } from '../cutover/sequences.ts';
import { ident, placeOf, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { inBatches } from './run-ddl.ts';

/** `sequences`: those that the application calls by name. */
export type Access = {
  schema: string;
  role: string;
  grants: readonly { privileges: readonly TablePrivilege[]; tables: readonly string[] }[];
  sequences: readonly string[];
};

type Privilege = { privilege: string; kind: 'DATABASE' | 'SCHEMA' | 'TABLE' | 'SEQUENCE'; objects: string[] };

/** An insert also needs the sequences that the table's defaults call. */
const needed = async (client: pg.Client, { schema, grants, sequences }: Access): Promise<Privilege[]> => {
  const inserted = grants.flatMap(({ privileges, tables }) => (privileges.includes('insert') ? tables : []));
  const called = (await usesIn(client, schema, inserted)).map(({ sequence }) => sequence);
  const schemas = [...grants.flatMap(({ tables }) => tables), ...sequences].map(
    (name) => placeOf(schema, name).schema,
  );
  const inSql = (names: readonly string[]): string[] => names.map((name) => qualified(schema, name));
  const [database] = await textRows(client, 'SELECT current_database()');
  return [
    { privilege: 'CONNECT', kind: 'DATABASE', objects: [database?.[0] ?? ''] },
    { privilege: 'USAGE', kind: 'SCHEMA', objects: [...new Set(schemas)] },
    { privilege: 'USAGE', kind: 'SEQUENCE', objects: [...new Set([...called, ...inSql(sequences)])] },
    ...grants.flatMap(({ privileges, tables }) =>
      privileges.map(
        (one): Privilege => ({ privilege: one.toUpperCase(), kind: 'TABLE', objects: inSql(tables) }),
      ),
    ),
  ];
};

/** Each as `privilege ON object`, ready for GRANT. */
export const missingPrivileges = async (client: pg.Client, access: Access): Promise<string[]> => {
  const missing: string[] = [];
  for (const { privilege, kind, objects } of await needed(client, access)) {
    const rows = await textRows(
      client,
      `SELECT name FROM unnest($1::text[]) name WHERE NOT has_${kind}_privilege($2::name, name, $3)`,
      [objects, access.role, privilege],
    );
    const isQuoted = kind === 'TABLE' || kind === 'SEQUENCE';
    for (const [name] of rows) missing.push(`${privilege} ON ${kind} ${isQuoted ? name : ident(name ?? '')}`);
  }
  return missing;
};

/** PostgreSQL only warns about a privilege that the user may not pass on, so check the result. */
export const grantPrivileges = async (client: pg.Client, access: Access): Promise<void> => {
  for (const batch of inBatches(await missingPrivileges(client, access)))
    await client.query(batch.map((privilege) => `GRANT ${privilege} TO ${ident(access.role)}`).join(';'));
};
