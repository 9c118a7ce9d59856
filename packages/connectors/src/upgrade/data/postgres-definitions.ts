/** Catalogue queries that return an object's type, name, parent and definition. Every role may run them. */

const named = (column: string): string =>
  `CASE WHEN nspname = 'public' AND ${column} NOT LIKE '%.%' THEN ${column}::text ELSE nspname || '.' || ${column} END`;

/** Leaves out what an extension or another object brings with it. */
const standalone = (catalogue: string, id: string, kinds = "'e', 'i'"): string =>
  `(${catalogue}::regclass::oid, ${id}) NOT IN (SELECT classid, objid FROM pg_depend WHERE deptype IN (${kinds}))`;

/** Nested loops are off because a restored catalogue has no statistics, which makes them quadratic. */
export const withCatalogue = `SET LOCAL search_path = pg_catalog; SET LOCAL enable_nestloop = off;
  WITH spaces AS (SELECT oid AS space, * FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'),
  relations AS (SELECT c.oid AS id, ${named('relname')} AS name, c.* FROM pg_class c JOIN spaces ON space = relnamespace
    WHERE relkind NOT IN ('i', 'I') AND ${standalone("'pg_class'", 'c.oid', "'e'")}),
  routines AS (SELECT p.oid AS id, ${named('proname')} || '(' || oidvectortypes(proargtypes) || ')' AS name, p.*
    FROM pg_proc p JOIN spaces ON space = pronamespace WHERE ${standalone("'pg_proc'", 'p.oid')}),
  types AS (SELECT t.oid AS id, ${named('typname')} AS name, t.*
    FROM pg_type t JOIN spaces ON space = typnamespace WHERE ${standalone("'pg_type'", 't.oid')})`;

const sorted = (array: string): string => `ARRAY(SELECT item::text FROM unnest(${array}) item ORDER BY 1)`;

const attributesOf = (
  relation: string,
): string => `ARRAY(SELECT attname || ' ' || format_type(atttypid, atttypmod)
  FROM pg_attribute WHERE attrelid = ${relation} AND attnum > 0 AND NOT attisdropped ORDER BY attnum)`;

/** The server prints these from a parse tree. */
export const parsedDefinitions = [
  `SELECT CASE relkind WHEN 'f' THEN 'foreign-table' ELSE 'table' END, name, (SELECT min(${named('p.relname')}) FROM pg_inherits JOIN pg_class p ON p.oid = inhparent
      JOIN pg_namespace n ON n.oid = p.relnamespace WHERE inhrelid = id AND r.relispartition),
    concat_ws(' ', relkind, relpersistence, relowner::regrole, relrowsecurity, relforcerowsecurity, relreplident, ${sorted('reloptions')},
      pg_get_partkeydef(id), pg_get_expr(relpartbound, id, true), ARRAY(SELECT inhparent::regclass FROM pg_inherits WHERE inhrelid = id ORDER BY inhseqno))
    FROM relations r WHERE relkind IN ('r', 'p', 'f')`,
  `SELECT 'view', name, NULL, concat_ws(' ', pg_get_viewdef(id, true), relkind, relowner::regrole, ${sorted('reloptions')}, ${attributesOf('id')})
    FROM relations WHERE relkind IN ('v', 'm')`,
  // The server names a partition's copy of a foreign key, and may choose another name after a restore.
  `SELECT 'key', name || '.' || conname, name, pg_get_constraintdef(k.oid, true)
    FROM pg_constraint k JOIN relations ON id = conrelid WHERE contype NOT IN ('t', 'n') AND conparentid = 0 AND coninhcount = 0`,
  // A dump omits invalid indexes.
  `SELECT 'key', name || '.' || i.relname, name, pg_get_indexdef(indexrelid, 0, true)
    FROM pg_index JOIN relations ON id = indrelid JOIN pg_class i ON i.oid = indexrelid WHERE indisvalid AND NOT i.relispartition`,
  `SELECT 'trigger', name || '.' || tgname, name, concat_ws(' ', pg_get_triggerdef(t.oid, true), tgenabled)
    FROM pg_trigger t JOIN relations ON id = tgrelid WHERE NOT tgisinternal AND coalesce(to_jsonb(t)->>'tgparentid', '0') = '0'`,
  `SELECT 'rule', name || '.' || rulename, name, concat_ws(' ', pg_get_ruledef(r.oid, true), ev_enabled)
    FROM pg_rewrite r JOIN relations ON id = ev_class WHERE rulename <> '_RETURN'`,
  `SELECT 'policy', name || '.' || polname, name, concat(polcmd, polpermissive, ${sorted('polroles::regrole[]')},
      pg_get_expr(polqual, id, true), ';', pg_get_expr(polwithcheck, id, true)) FROM pg_policy JOIN relations ON id = polrelid`,
  `SELECT 'statistics', name || '.' || stxname, name, pg_get_statisticsobjdef(s.oid) FROM pg_statistic_ext s JOIN relations ON id = stxrelid`,
  `SELECT 'type', name, NULL, concat_ws(' ', typtype, typowner::regrole, format_type(typbasetype, typtypmod), typnotnull,
      pg_get_expr(typdefaultbin, 0, true), ${attributesOf('typrelid')},
      (SELECT string_agg(quote_literal(enumlabel), ',' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = id),
      (SELECT string_agg(pg_get_constraintdef(k.oid, true), ',' ORDER BY conname) FROM pg_constraint k WHERE contypid = id),
      (SELECT rngsubtype::regtype FROM pg_range WHERE rngtypid = id)) FROM types`,
  `SELECT 'routine', name, NULL, translate(pg_get_functiondef(id), '()', '') FROM routines WHERE prosrc = ''`,
];

/** Only the entries by which an object's privileges differ from the default. */
const grants = `SELECT 'grant', name || ' to ' || CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee)::text END, parent, entry
  FROM (SELECT name, name, relacl, acldefault(CASE relkind WHEN 'S' THEN 's' ELSE 'r' END::"char", relowner) FROM relations
    UNION ALL SELECT name || '.' || attname, name, attacl, NULL FROM pg_attribute JOIN relations ON id = attrelid WHERE NOT attisdropped
    UNION ALL SELECT name, name, proacl, acldefault('f', proowner) FROM routines
    UNION ALL SELECT name, name, typacl, acldefault('T', typowner) FROM types
    UNION ALL SELECT 'schema ' || nspname, nspname, nspacl, acldefault('n', nspowner) FROM spaces
    UNION ALL SELECT concat_ws(' ', 'default', defaclobjtype, nspname), nspname, defaclacl, NULL
      FROM pg_default_acl LEFT JOIN spaces ON space = defaclnamespace
    UNION ALL SELECT 'database', NULL, datacl, acldefault('d', datdba) FROM pg_database WHERE datname = current_database()
  ) o (name, parent, acl, usual),
  LATERAL (SELECT grantee, concat(min(sign), privilege_type, is_grantable) AS entry
    FROM (SELECT '+' AS sign, * FROM aclexplode(nullif(acl, '{}')) UNION ALL SELECT '-', * FROM aclexplode(usual)) e
    GROUP BY grantee, privilege_type, is_grantable HAVING min(sign) = max(sign)) entries
  WHERE acl IS NOT NULL`;

/** Compared by name only. A restore installs the server's default version of an extension. */
const otherCatalogues = [
  'pg_extension',
  'pg_cast',
  'pg_collation',
  'pg_conversion',
  'pg_operator',
  'pg_opclass',
  'pg_ts_config',
  'pg_ts_dict',
  'pg_foreign_data_wrapper',
  'pg_foreign_server',
  'pg_publication',
  'pg_publication_rel',
];

export const literalDefinitions = [
  `SELECT 'routine', name, NULL, concat_ws(' ', proowner::regrole, CASE WHEN prokind = 'a'
      THEN (SELECT concat_ws(' ', aggtransfn, aggfinalfn, agginitval) FROM pg_aggregate WHERE aggfnoid = id)
      WHEN prosrc <> '' THEN pg_get_functiondef(id) END) FROM routines`,
  `SELECT 'trigger', evtname, NULL, concat_ws(' ', evtevent, evtfoid::regproc, evtenabled, evttags)
    FROM pg_event_trigger t WHERE ${standalone("'pg_event_trigger'", 't.oid')}`,
  "SELECT 'schema', nspname, NULL, '' FROM spaces",
  `SELECT 'setting', split_part(entry, '=', 1), NULL, concat(setrole::regrole, translate(entry, ' "', ''))
    FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) entry WHERE datname = current_database()`,
  grants,
  `SELECT replace(type, ' ', '-'), identity, NULL, ''
    FROM (${otherCatalogues.map((one) => `SELECT tableoid, oid FROM ${one} WHERE oid >= 16384`).join(' UNION ALL ')}) o (class, id),
    pg_identify_object(class, id, 0) WHERE ${standalone('class', 'id')}`,
];

/** Table, column and definition. A partition has its parent's columns. */
export const columnDefinitions = `SELECT name, attname, concat_ws(' ', format_type(atttypid, atttypmod), attnotnull, attidentity, collname,
    pg_get_expr(adbin, adrelid, true))
  FROM relations JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped
  LEFT JOIN pg_attrdef ON adrelid = id AND adnum = attnum LEFT JOIN pg_collation c ON c.oid = attcollation
  WHERE relkind IN ('r', 'p', 'f') AND NOT relispartition ORDER BY attnum`;

/** Name, table, definition, and the query of the next number if the role may run it. */
export const sequences = `SELECT s.name, t.name, concat_ws(' ', seqtypid::regtype, seqincrement, seqmin, seqmax, seqcycle),
    CASE WHEN has_table_privilege(s.id, 'SELECT') AND has_schema_privilege(s.relnamespace, 'USAGE') THEN
      format('SELECT %L, (last_value::numeric + is_called::int * %s) * %s FROM %s WHERE NOT %L',
        s.name, seqincrement, sign(seqincrement), s.id::regclass, seqcycle) END
  FROM pg_sequence JOIN relations s ON s.id = seqrelid
  LEFT JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = s.id AND refclassid = classid AND deptype IN ('a', 'i')
  LEFT JOIN relations t ON t.id = refobjid`;

/** The server protects what a view depends on, but not what the functions that it calls depend on. */
export const breakableViews = `SELECT DISTINCT name, id::regclass::text FROM relations JOIN pg_rewrite r ON ev_class = id
  JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid
  WHERE relkind = 'v' AND refclassid = 'pg_proc'::regclass AND refobjid IN (SELECT id FROM routines) OR NOT relispopulated`;
