/** The roles of a PostgreSQL database and their table privileges, from which the application's grants are drafted. */
import { type SchemaInfo, tablePrivileges } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { isUserSchema, nameSql } from './identifier.ts';
import { names } from './names.ts';
import { textRows } from './session.ts';

const isOrdinary = "NOT r.rolsuper AND r.rolname !~ '^pg_'";

/** Only grants to the role itself, on whole tables. */
const grantsSql = (schema: string): string => `
  WITH entry AS (
    SELECT ${nameSql(schema)} AS name, g.grantee, lower(g.privilege_type) AS privilege
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) g
    WHERE c.relkind IN ('r', 'p', 'f', 'v', 'm') AND ${isUserSchema(schema)} AND lower(g.privilege_type) = ANY ($1)
  ), held AS (
    SELECT grantee, name, array_agg(DISTINCT privilege) AS privileges FROM entry GROUP BY 1, 2
  )
  SELECT r.rolname, array_to_json(privileges), json_agg(name ORDER BY name) FROM held JOIN pg_roles r ON r.oid = grantee
  WHERE ${isOrdinary} GROUP BY r.rolname, privileges ORDER BY r.rolname, privileges`;

const rolesSql = `SELECT r.rolname FROM pg_roles r WHERE ${isOrdinary} AND r.rolname <> current_user AND pg_has_role(r.oid, 'MEMBER') ORDER BY 1`;

export const rolesAndGrants = async (
  client: pg.Client,
  schema: string,
): Promise<Pick<SchemaInfo, 'roles' | 'grants'>> => ({
  roles: (await textRows(client, rolesSql)).map(([role]) => role ?? ''),
  grants: (await textRows(client, grantsSql(schema), [tablePrivileges])).map(([role, held, tables]) => ({
    role: role ?? '',
    privileges: tablePrivileges.filter((privilege) => names(held).includes(privilege)),
    tables: names(tables),
  })),
});
