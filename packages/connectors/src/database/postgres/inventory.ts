/** What a PostgreSQL database holds besides tables and views. Source: PostgreSQL documentation, "System Catalogs". */
import type { DatabaseObject } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { isOwnObject, objectsOf } from '../own-objects.ts';
import { isUserSchema, nameSql } from './identifier.ts';
import { textRows } from './session.ts';

export const notOfExtension = (catalog: string, oid: string): string =>
  `NOT EXISTS (SELECT FROM pg_depend e WHERE e.classid = '${catalog}'::regclass AND e.objid = ${oid} AND e.deptype = 'e')`;

const relationsSql = (schema: string): string => `
  SELECT c.oid, c.relkind, ${nameSql(schema)} AS name FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE ${isUserSchema(schema)} AND ${notOfExtension('pg_class', 'c.oid')}`;

/** One row for each column that a sequence fills, or one without a column. */
const sequencesSql = (schema: string): string => `
  WITH relation AS (${relationsSql(schema)}),
  used AS (
    SELECT objid AS sequence, refobjid AS relation, refobjsubid AS attnum FROM pg_depend
    WHERE classid = 'pg_class'::regclass AND refclassid = 'pg_class'::regclass AND deptype IN ('a', 'i')
    UNION
    SELECT d.refobjid, f.adrelid, f.adnum FROM pg_attrdef f
    JOIN pg_depend d ON d.classid = 'pg_attrdef'::regclass AND d.objid = f.oid AND d.refclassid = 'pg_class'::regclass
  )
  SELECT s.name, t.name, (SELECT attname FROM pg_attribute WHERE attrelid = u.relation AND attnum = u.attnum),
         CASE WHEN has_table_privilege(s.oid, 'SELECT') THEN (pg_sequence_parameters(s.oid)).increment END,
         has_table_privilege(s.oid, 'UPDATE')
  FROM relation s LEFT JOIN used u ON u.sequence = s.oid LEFT JOIN relation t ON t.oid = u.relation
  WHERE s.relkind = 'S' ORDER BY 1, 2, 3`;

const sequencesIn = async (client: pg.Client, schema: string): Promise<DatabaseObject[]> =>
  [...Map.groupBy(await textRows(client, sequencesSql(schema)), ([name]) => name ?? '')]
    .filter(([name]) => !isOwnObject(name))
    .map(([name, rows]) => {
      const columns = rows.flatMap(([, table, column]) => (table && column ? [{ table, column }] : []));
      const [, , , step, writable] = rows[0] ?? [];
      return {
        kind: 'sequence',
        name,
        tables: [...new Set(columns.map(({ table }) => table))],
        ...(columns.length > 0 && { columns }),
        ...(step && { step }),
        ...((!step || writable !== 't') && { denied: true }),
      };
    });

const mayReadLargeObject = `pg_has_role(lomowner, 'USAGE') OR current_setting('lo_compat_privileges')::boolean OR EXISTS (
  SELECT FROM aclexplode(lomacl) WHERE privilege_type = 'SELECT' AND (grantee = 0 OR pg_has_role(grantee, 'USAGE')))`;

const inventorySql = (schema: string): string => `
  WITH relation AS (${relationsSql(schema)})
  SELECT DISTINCT 'routine', ${nameSql(schema, 'n.nspname', 'p.proname')}, NULL::text, false FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace
  WHERE ${isUserSchema(schema)} AND ${notOfExtension('pg_proc', 'p.oid')}
    AND NOT EXISTS (SELECT FROM pg_depend i WHERE i.classid = 'pg_proc'::regclass AND i.objid = p.oid AND i.deptype = 'i')
  UNION ALL
  SELECT 'trigger', g.tgname, json_build_array(t.name)::text, false FROM pg_trigger g JOIN relation t ON t.oid = g.tgrelid
  WHERE NOT g.tgisinternal AND NOT EXISTS (
    SELECT FROM pg_depend p WHERE p.classid = 'pg_trigger'::regclass AND p.objid = g.oid AND p.refclassid = 'pg_trigger'::regclass)
  UNION ALL
  SELECT 'rule', r.rulename, json_build_array(t.name)::text, false FROM pg_rewrite r JOIN relation t ON t.oid = r.ev_class WHERE r.ev_type <> '1'
  UNION ALL
  SELECT 'policy', p.polname, json_build_array(t.name)::text, false FROM pg_policy p JOIN relation t ON t.oid = p.polrelid
  UNION ALL
  SELECT 'largeObjects', count(*)::text, NULL, NOT bool_and(${mayReadLargeObject}) FROM pg_largeobject_metadata HAVING count(*) > 0
  ORDER BY 1, 2, 3`;

export const inventory = async (client: pg.Client, schema: string): Promise<DatabaseObject[]> => [
  ...objectsOf(await textRows(client, inventorySql(schema))),
  ...(await sequencesIn(client, schema)),
];
