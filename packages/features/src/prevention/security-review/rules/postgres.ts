/** The default queries of a security review. A row is a finding; a row without a subject says what cannot be checked. */
import type { SecuritySettings } from '../model.ts';

const seesSessions = `SELECT NULL, 'Grant pg_read_all_stats to see the sessions of other roles.'
WHERE NOT pg_has_role('pg_read_all_stats', 'USAGE')`;

const tables = `pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND n.nspname !~ '^(pg_|information_schema$)'`;

const isAudit = `(n.nspname || '.' || c.relname) ~* 'audit'`;

export const defaultAccounts = `SELECT r.rolname, concat_ws(', ', CASE WHEN r.rolsuper THEN 'SUPERUSER' END,
  (SELECT string_agg(pg_get_userbyid(roleid), ', ' ORDER BY roleid) FROM pg_auth_members WHERE member = r.oid))
FROM pg_roles r WHERE r.rolcanlogin ORDER BY 1`;

const conflictingRoles = (role: string, other: string): string => `
UNION ALL SELECT r.rolname, a.rolname || ' + ' || b.rolname FROM pg_roles r, pg_roles a, pg_roles b
WHERE r.rolcanlogin AND NOT r.rolsuper AND a.rolname = '${role}' AND b.rolname = '${other}'
  AND pg_has_role(r.oid, a.oid, 'MEMBER') AND pg_has_role(r.oid, b.oid, 'MEMBER')
UNION ALL SELECT NULL, 'Role ' || name || ' does not exist.' FROM unnest(ARRAY['${role}', '${other}']) name
WHERE name NOT IN (SELECT rolname FROM pg_roles)`;

export const defaultQueries = ({ conflicts = [] }: SecuritySettings): Record<string, string> => ({
  'transit-encryption': `SELECT 'ssl', 'off' WHERE current_setting('ssl') <> 'on'
UNION ALL SELECT DISTINCT usename::text, 'no TLS from ' || host(client_addr) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
WHERE NOT ssl AND NOT (client_addr << '127.0.0.0/8' OR client_addr = '::1')
UNION ALL ${seesSessions}`,

  'dormant-accounts': `SELECT rolname::text, 'password expired ' || rolvaliduntil::date FROM pg_roles WHERE rolcanlogin AND rolvaliduntil < now()
UNION ALL SELECT NULL, 'PostgreSQL keeps no time of last login for ' || string_agg(rolname, ', ') || '. Query the ERP''s own login table.'
FROM pg_roles WHERE rolcanlogin AND oid <> 10 AND coalesce(rolvaliduntil, 'infinity') >= now()
  AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE usesysid = pg_roles.oid) HAVING count(*) > 0`,

  'shared-accounts': `SELECT rolname::text, 'generic name' FROM pg_roles
WHERE rolcanlogin AND rolname ~* '^(admin|administrator|dba|demo|guest|operator|ops|root|shared|temp|test|user)[_0-9]*$'
UNION ALL SELECT usename, 'in use from ' || count(DISTINCT client_addr) || ' addresses' FROM pg_stat_activity
GROUP BY usename HAVING count(DISTINCT client_addr) > 2
UNION ALL ${seesSessions}`,

  // Every cluster has the bootstrap superuser, whose OID is 10.
  'privileged-accounts': `SELECT r.rolname, string_agg(DISTINCT CASE WHEN p.rolsuper THEN 'SUPERUSER' WHEN p.rolcreaterole THEN 'CREATEROLE'
  WHEN p.rolbypassrls THEN 'BYPASSRLS' WHEN p.rolreplication THEN 'REPLICATION' ELSE p.rolname END, ', ')
FROM pg_roles r JOIN pg_roles p ON p.oid = r.oid OR (NOT r.rolsuper AND pg_has_role(r.oid, p.oid, 'MEMBER'))
WHERE r.rolcanlogin AND r.oid <> 10 AND (p.rolsuper OR p.rolcreaterole OR p.rolbypassrls OR p.rolreplication
  OR p.rolname IN ('pg_write_all_data', 'pg_read_server_files', 'pg_write_server_files', 'pg_execute_server_program'))
GROUP BY 1`,

  'conflicting-duties': `SELECT r.rolname::text, 'may change both business data and the audit trail' FROM pg_roles r, ${tables}
WHERE r.rolcanlogin AND NOT r.rolsuper AND has_table_privilege(r.oid, c.oid, 'UPDATE, DELETE, TRUNCATE')
GROUP BY 1 HAVING bool_or(${isAudit}) AND NOT bool_and(${isAudit})${conflicts.map((pair) => conflictingRoles(pair.role, pair.with)).join('')}`,

  'audit-logging': `SELECT 'log_connections', 'off' WHERE current_setting('log_connections') IN ('off', '')
UNION ALL SELECT 'log_statement', 'none' WHERE current_setting('log_statement') = 'none'
  AND coalesce(current_setting('pgaudit.log', true), 'none') = 'none'
UNION ALL SELECT tgrelid::regclass::text, 'trigger ' || tgname || ' is disabled' FROM pg_trigger
WHERE tgenabled IN ('D', 'R') AND (tgname || tgfoid::regproc::text) ~* 'audit'`,

  'audit-gaps': `WITH trail AS (
  SELECT c.oid::regclass::text AS name, CASE WHEN a.attname IS NOT NULL AND has_schema_privilege(n.oid, 'USAGE')
      AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)
    THEN (xpath('//missing/text()', query_to_xml(format('SELECT coalesce(max(%1$I) - min(%1$I) + 1 - count(*), -1) AS missing FROM %2$s',
      a.attname, c.oid::regclass), false, true, '')))[1]::text::bigint END AS missing
  FROM ${tables} AND ${isAudit}
  LEFT JOIN pg_index i ON i.indrelid = c.oid AND i.indisprimary AND i.indnatts = 1
  LEFT JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = i.indkey[0] AND a.atttypid IN ('int4'::regtype, 'int8'::regtype))
SELECT name, CASE WHEN missing < 0 THEN 'empty' ELSE 'missing numbers: ' || missing END FROM trail WHERE missing <> 0
UNION ALL SELECT NULL, name || ' cannot be read, or has no integer key.' FROM trail WHERE missing IS NULL
UNION ALL SELECT NULL, 'No table has "audit" in its name.' WHERE NOT EXISTS (SELECT FROM trail)`,
});
