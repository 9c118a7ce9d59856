/**
 * Checks PostgreSQL's catalogue against lists of what a migration understands. Everything else is reported.
 * Source: PostgreSQL documentation, "System Catalogs".
 */
import type { DatabaseObject, Feature } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { isUserSchema, nameSql } from './identifier.ts';
import { textRows } from './session.ts';

/** Listed with the tables or in the inventory, or part of the server's administration. */
const handledCatalogs =
  /^pg_(class|type|attrdef|constraint|namespace|collation|proc|trigger|rewrite|policy|largeobject|amop|amproc|default_acl|user_mapping|(publication|subscription)\w*)$/;

/** Definitions that hold no rows. */
const definitionCatalogs =
  /^pg_(extension|event_trigger|operator|opclass|opfamily|am|cast|conversion|language|transform|statistic_ext|foreign_server|foreign_data_wrapper|ts_(config|dict|parser|template))$/;

/** Objects that users have made, in whichever catalog. Parts of other objects and of extensions go with those. */
const otherObjectsSql = (schema: string): string => `
  SELECT o.classid::regclass, i.type, i.identity
  FROM (
    SELECT classid, objid FROM pg_depend WHERE objid >= 16384
      AND classid IN (SELECT oid FROM pg_class WHERE oid < 16384 AND relname !~ $1)
    GROUP BY 1, 2 HAVING NOT bool_or(deptype IN ('e', 'i'))
  ) o, pg_identify_object(o.classid, o.objid, 0) i
  WHERE i.schema IS NULL OR ${isUserSchema(schema, 'i.schema')} ORDER BY 2, 3`;

/** Rows of table, column and detail. `generated` and `identity` are SQL for columns that old servers lack. */
const attributesSql = (schema: string, generated: string, identity: string): string => `
  SELECT ${nameSql(schema)}, f.attname, f.detail FROM (
    SELECT oid, NULL::name AS attname, 'relkind ' || relkind::text AS detail FROM pg_class WHERE relkind NOT IN ('r', 'p', 'f', 'v', 'm', 'S', 'i', 'I', 'c', 't')
    UNION ALL
    SELECT oid, NULL, 'relpersistence ' || relpersistence::text FROM pg_class WHERE relpersistence NOT IN ('p', 'u', 't')
    UNION ALL
    SELECT r.oid, NULL, 'USING ' || m.amname FROM pg_class r JOIN pg_am m ON m.oid = r.relam WHERE r.relkind = 'r' AND m.amname <> 'heap'
    UNION ALL
    SELECT conrelid, NULL, 'contype ' || contype::text FROM pg_constraint WHERE contype NOT IN ('p', 'u', 'c', 'x', 'f', 'n', 't')
    UNION ALL
    SELECT objoid, NULL, 'SECURITY LABEL FOR ' || provider FROM pg_seclabel WHERE classoid = 'pg_class'::regclass GROUP BY objoid, provider
    UNION ALL
    SELECT a.attrelid, a.attname, CASE
      WHEN a.attnum < 0 THEN 'WITH OIDS'
      WHEN ${generated} NOT IN ('', 's', 'v') THEN 'attgenerated ' || ${generated}
      WHEN ${identity} NOT IN ('', 'a', 'd') THEN 'attidentity ' || ${identity}
      WHEN t.oid IS NOT NULL THEN 'typtype ' || t.typtype::text END
    FROM pg_attribute a LEFT JOIN pg_type t ON t.oid = a.atttypid AND t.typtype NOT IN ('b', 'c', 'd', 'e', 'r', 'm', 'p')
    WHERE a.attrelid >= 16384 AND NOT a.attisdropped AND (a.attnum > 0 OR a.attname = 'oid')
  ) f JOIN pg_class c ON c.oid = f.oid JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE f.detail IS NOT NULL AND ${isUserSchema(schema)} ORDER BY 1, 2, 3`;

const extensionTablesSql = (schema: string): string => `
  SELECT ${nameSql(schema)}, e.extname FROM pg_extension e
  JOIN pg_depend d ON d.refclassid = 'pg_extension'::regclass AND d.refobjid = e.oid AND d.classid = 'pg_class'::regclass AND d.deptype = 'e'
  JOIN pg_class c ON c.oid = d.objid JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relkind IN ('r', 'p', 'S') AND ${isUserSchema(schema)} ORDER BY 1`;

/** A customer's tables in a schema that is skipped because it is named like the ledger or a rehearsal's copy. */
const reservedSchemasSql = `
  SELECT n.nspname || '.' || c.relname FROM pg_namespace n JOIN pg_class c ON c.relnamespace = n.oid AND c.relkind IN ('r', 'p')
  WHERE n.nspname <> $1 AND CASE WHEN n.nspname = 'perennial'
    THEN NOT EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND relname IN ('copy_table', 'cutover'))
    ELSE n.nspname ~ '_rehearsal_[0-9]+$' AND coalesce(obj_description(n.oid, 'pg_namespace'), '') NOT LIKE 'perennial rehearsal %' END
  ORDER BY 1`;

/** `attribute` returns the SQL for a column of `pg_attribute a` that old servers lack. */
export const surveyCatalog = async (
  client: pg.Client,
  schema: string,
  attribute: (column: 'attgenerated' | 'attidentity') => string,
): Promise<{ features: Feature[]; definitions: DatabaseObject[] }> => {
  const rows = async (sql: string, ...values: string[]): Promise<string[][]> =>
    (await textRows(client, sql, values)).map((row) => row.map((value) => value ?? ''));
  const features: Feature[] = [];
  const definitions: DatabaseObject[] = [];
  for (const [catalog = '', detail = '', object = ''] of await rows(
    otherObjectsSql(schema),
    handledCatalogs.source,
  ))
    if (definitionCatalogs.test(catalog))
      definitions.push({ kind: 'definition', name: `${detail} ${object}`, tables: [] });
    else features.push({ kind: 'unrecognised', object, detail });
  const attributes = await rows(attributesSql(schema, attribute('attgenerated'), attribute('attidentity')));
  for (const [table = '', column, detail = ''] of attributes)
    features.push({
      kind: 'unrecognised',
      object: column ? `${table}.${column}` : table,
      detail,
      table,
      ...(column && { column }),
    });
  for (const [table = '', extension] of await rows(extensionTablesSql(schema)))
    features.push({ kind: 'extensionTable', object: table, detail: `EXTENSION ${extension}`, table });
  for (const [table = ''] of await rows(reservedSchemasSql, schema))
    features.push({ kind: 'unrecognised', object: table, detail: 'reserved schema name', table });
  return { features, definitions };
};
