/**
 * Who can write to a database. The survey and the writer hold run the same queries, so that they agree.
 * `db` is an SQL expression of the database's name. No value is empty or null: `-` stands for none.
 *
 * Accounts, with a row for each grant: name, user, obstacle, is our own, may change most tables, grantee, hold, release.
 * Jobs: name, obstacle, schedule, hold, release. The last two are statements, in hexadecimal.
 */

const id = (name: string): string => `'\`', replace(${name}, '\`', '\`\`'), '\`'`;
const utf8 = (text: string): string => `CONVERT(${text} USING utf8mb4) COLLATE utf8mb4_bin`;

const ownPrivilege = (view: string, condition: string): string =>
  `EXISTS (SELECT 1 FROM information_schema.${view}_privileges WHERE replace(grantee, '''', '') = current_user() AND ${condition})`;

export const mysqlSeesSessions = ownPrivilege('user', "privilege_type = 'PROCESS'");

const writing = [
  'Insert',
  'Update',
  'Delete',
  'Create',
  'Drop',
  'Alter',
  'Index',
  'Trigger',
  'Event',
  'Execute',
];

/**
 * MySQL 8 gives every account the roles in `mandatory_roles`. One that may write to the database by itself does not
 * depend on them.
 */
const mandatoryRoles = (
  db: string,
): string => `SELECT a.user, a.host, r.user, r.host FROM mysql.user a JOIN mysql.user r
  ON find_in_set(if(r.host = '%', r.user, concat(r.user, '@', r.host)), regexp_replace(${utf8('@@mandatory_roles')}, '[^[:alnum:]_@%.,-]|@.?%[^,.]?', ''))
  WHERE a.account_locked = 'N' AND NOT EXISTS (SELECT 1 FROM mysql.db d WHERE d.user = a.user AND d.host = a.host
    AND ${db} LIKE d.db AND concat(d.insert_priv, d.update_priv, d.delete_priv) = 'YYY')`;

/** Each account with itself and all its roles. MariaDB runs the comments with `M!`, and MySQL 8 the numbered ones. */
const memberships = (db: string): string => `/*M! WITH RECURSIVE m AS ( */ /*!80000 WITH RECURSIVE m AS ( */
  SELECT user u, host h, user ru, host rh FROM mysql.user WHERE (host <> '' OR user = 'PUBLIC') /*!50700 AND account_locked = 'N' */
  /*M! UNION SELECT u, h, role, '' FROM m JOIN mysql.roles_mapping ON user = ru AND host = rh) SELECT * FROM m */
  /*!80000 UNION ${mandatoryRoles(db)}
  UNION SELECT u, h, from_user, from_host FROM m JOIN mysql.role_edges ON to_user = ru AND to_host = rh) SELECT * FROM m */`;

/** A definer counts as our own, because the migration may fire its triggers and call its routines. */
export const mysqlAccounts = (db: string): string => `
SELECT concat(u, '@', h), if(u = '', '-', u),
  CASE WHEN h = '' OR replace(db, char(92), '') <> ${db} THEN 'serverWide'
    /*!80000 WHEN (SELECT max((user, host) = (u, h)) > max(concat(user, '@', host) = current_user())
    FROM mysql.global_grants WHERE priv = 'SYSTEM_USER') THEN 'noPrivilege' */
    WHEN ${mysqlSeesSessions} AND ${ownPrivilege('user', "privilege_type RLIKE 'SUPER|CONNECTION.ADMIN'")}
    AND (${ownPrivilege('user', "is_grantable = 'YES'")} OR ${ownPrivilege('schema', `is_grantable = 'YES' AND ${db} LIKE table_schema`)})
    THEN '-' ELSE 'noPrivilege' END,
  concat(u, '@', h) IN (SELECT ${utf8('current_user()')} UNION SELECT definer FROM information_schema.triggers WHERE trigger_schema = ${db}
    UNION SELECT definer FROM information_schema.routines WHERE routine_schema = ${db}),
  p IN ('Update', 'Alter') AND (object = '' OR (SELECT 2 * count(*) FROM mysql.tables_priv t WHERE t.user = ru AND t.db = g.db)
    > (SELECT count(*) FROM information_schema.tables WHERE table_schema = ${db})),
  who, hex(concat('REVOKE ', p, what, ' FROM ', who)), hex(concat('GRANT ', p, what, ' TO ', who))
FROM (SELECT a.*, concat(${id('user')}, if(host = '', '', concat('@', ${id('host')}))) who,
    concat(if(col = '', '', concat(' (', ${id('col')}, ')')), ' ON ', type, ' ', ${id('db')}, '.', if(object = '', '*', concat(${id('object')}))) what
  FROM (SELECT user, host, ${utf8('db')} db, ${utf8('table_name')} object, ${utf8("''")} col, ${utf8("''")} type, ${utf8('table_priv')} privs FROM mysql.tables_priv
    UNION ALL SELECT user, host, db, table_name, column_name, '', column_priv FROM mysql.columns_priv
    UNION ALL SELECT user, host, db, routine_name, '', routine_type, proc_priv FROM mysql.procs_priv
    UNION ALL SELECT user, host, db, '', '', '', concat_ws(',', ${writing.map((name) => `elt(${name}_priv = 'Y', '${name}')`).join(', ')}) FROM mysql.db
    UNION ALL SELECT user, host, '%', '', '', '', concat_ws(',', elt(execute_priv = 'Y', 'Execute'),
      elt('Y' IN (insert_priv, update_priv, delete_priv, drop_priv, alter_priv), 'Update')) FROM mysql.user) a
  WHERE if(object = '', ${db} LIKE db, ${db} = db)) g
JOIN (${writing.map((name) => `SELECT '${name}' p`).join(' UNION ')}) w ON find_in_set(${utf8('p')}, privs)
JOIN (${memberships(db)}) r ON ru = user AND rh = host
WHERE p <> 'Execute' OR EXISTS (SELECT 1 FROM information_schema.routines WHERE routine_schema = ${db} AND security_type = 'DEFINER'
  AND lower(object) IN ('', lower(${utf8('routine_name')})) AND lower(coalesce(routine_definition, '')) RLIKE '^$|(insert|update|delete|replace|truncate|call|execute)[[:space:]]')`;

/** ALTER EVENT takes the definer and the character sets from the session, unless they are given. */
export const mysqlJobs = (db: string): string => `
SELECT event_name, if(definer = current_user() OR ${ownPrivilege('user', "privilege_type RLIKE 'SUPER|SET.USER|SET_ANY_DEFINER'")}, '-', 'noPrivilege'),
  schedule, concat(code, hex('DISABLE')), concat(code, hex('ENABLE'))
FROM (SELECT e.*, CASE cs WHEN 'gbk' THEN hex(CONVERT(s USING gbk)) WHEN 'latin1' THEN hex(CONVERT(s USING latin1)) ELSE hex(s) END code
  FROM (SELECT event_name, definer, character_set_client cs, coalesce(concat('EVERY ', interval_value, ' ', interval_field), concat('AT ', execute_at)) schedule,
    concat(${utf8("'SET character_set_client = '")}, character_set_client, ', collation_connection = ', collation_connection, ', sql_mode = ''', sql_mode,
      '''; ALTER DEFINER = ', ${id("left(definer, char_length(definer) - locate('@', reverse(definer)))")}, '@', quote(substring_index(definer, '@', -1)),
      ' EVENT ', ${id(utf8('event_schema'))}, '.', ${id('event_name')}, ' ') s
    FROM information_schema.events WHERE event_schema = ${db} AND status = 'ENABLED') e) e`;

export const postgresMaySignal = "(pg_has_role(r.oid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))";

/** Only a superuser may end a superuser's session. */
export const postgresMayEnd = `${postgresMaySignal} AND (NOT rolsuper OR current_setting('is_superuser')::boolean)`;

/**
 * For the connected database. A reader does not become a writer by a function that everyone may call, or by an
 * extension's table: pg_cron lets everyone delete from its log.
 */
export const postgresAccounts = `
WITH tables AS (SELECT oid, relkind FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'f') AND oid >= 16384 AND relpersistence <> 't'
  AND oid NOT IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e')),
writers AS MATERIALIZED (SELECT oid FROM pg_roles w
  WHERE EXISTS (SELECT FROM tables t WHERE has_table_privilege(w.oid, t.oid, 'DELETE, TRUNCATE') OR has_any_column_privilege(w.oid, t.oid, 'INSERT, UPDATE'))
    OR oid IN (SELECT grantee FROM pg_proc p, aclexplode(proacl) WHERE prosecdef AND provolatile = 'v' AND p.oid >= 16384))
SELECT rolname, rolname,
  CASE WHEN rolsuper THEN 'serverWide' WHEN pg_has_role(datdba, 'USAGE')
    AND (${postgresMaySignal} OR NOT EXISTS (SELECT FROM pg_stat_activity WHERE usesysid = r.oid AND datid = d.oid)) THEN '-' ELSE 'noPrivilege' END,
  (rolname = session_user OR NOT rolsuper AND pg_has_role(r.oid, datdba, 'MEMBER'))::int,
  (SELECT (NOT rolinherit OR 2 * count(*) FILTER (WHERE has_table_privilege(r.oid, t.oid, 'UPDATE')) > count(*))::int FROM tables t WHERE relkind <> 'v'),
  rolname, '-', '-'
FROM pg_roles r, pg_database d WHERE datname = current_database() AND rolcanlogin AND has_database_privilege(r.oid, d.oid, 'CONNECT')
  AND EXISTS (SELECT FROM writers w WHERE pg_has_role(r.oid, w.oid, 'MEMBER'))`;

/** The database that holds the jobs of pg_cron. Unlike the setting, every role may read this. */
export const cronDatabase =
  "SELECT datname FROM pg_stat_activity WHERE application_name = 'pg_cron scheduler' LIMIT 1";

export const cronHidesJobs = "SELECT row_security_active('cron.job')::int";

const cronSwitch = (active: boolean): string =>
  `encode(format('SELECT cron.alter_job(jobid, active := ${active}) FROM cron.job WHERE jobid = %s', jobid)::bytea, 'hex')`;

export const cronJobs = (db: string): string => `
SELECT coalesce(nullif(jobname::text, ''), jobid::text), CASE WHEN current_setting('is_superuser')::boolean
    OR username = current_user AND has_function_privilege('cron.alter_job'::regproc, 'EXECUTE') THEN '-' ELSE 'noPrivilege' END,
  schedule, ${cronSwitch(false)}, ${cronSwitch(true)}
FROM cron.job WHERE active AND database = ${db}`;
