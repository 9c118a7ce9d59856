/** The default queries for MariaDB, and MySQL from 5.7 on. Rows mean the same as in postgres.ts. None reads a password hash. */
import type { SecuritySettings } from '../model.ts';

/** The grant tables and the catalogue have different collations. */
const text = (value: string): string => `convert(${value} USING utf8mb4) COLLATE utf8mb4_bin`;

const account = (user = 'user', host = 'host'): string => text(`concat(${user}, '@', ${host})`);

const ownGrantee = `concat('''', replace(current_user(), '@', '''@'''), '''')`;

const isLocal = "host IN ('localhost', '127.0.0.1', '::1', lower(@@hostname))";

/** Every server has a local root and internal accounts. */
const isAdded = `NOT (${isLocal} AND (user IN ('root', 'mysql', 'mariadb.sys') OR user LIKE 'mysql.%'))`;

/** MariaDB's roles have no host, and MySQL's are locked. */
const canLogIn = "host <> '' /*!50700 AND account_locked = 'N' */";

/** Without PROCESS, the process list silently omits other accounts. */
const seesSessions = `SELECT NULL, 'Grant PROCESS directly to this account to see the sessions of other accounts.' FROM DUAL
WHERE NOT EXISTS (SELECT 1 FROM information_schema.user_privileges WHERE privilege_type = 'PROCESS' AND grantee = ${ownGrantee})`;

const closure = (
  edges: string,
): string => `UNION SELECT * FROM (WITH RECURSIVE edges (holder, held) AS (${edges}),
  chain (holder, held) AS (SELECT * FROM edges UNION SELECT chain.holder, edges.held FROM chain JOIN edges ON edges.holder = chain.held)
  SELECT * FROM chain) granted`;

/** Each account that was added, with itself and every role that it holds. */
const holdings = `(SELECT holder, held FROM (SELECT ${account()} AS holder, ${account()} AS held FROM mysql.user
  /*M! UNION SELECT ${account()}, 'PUBLIC@' FROM mysql.user ${closure(`SELECT ${account()}, ${account('role', "''")} FROM mysql.roles_mapping`)} */
  /*!80000 ${closure(`SELECT ${account('to_user', 'to_host')}, ${account('from_user', 'from_host')} FROM mysql.role_edges`)} */
  ) pairs JOIN mysql.user ON holder = ${account()} WHERE ${isAdded} AND ${canLogIn}) holdings`;

const tables = "information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW'";
const isAudit = "lower(table_name) LIKE '%audit%'";
const mayChange = "'Y' IN (update_priv, delete_priv, drop_priv)";

const serverRights = ['super', 'file', 'grant', 'create_user', 'repl_slave', 'update', 'delete', 'drop']
  .map((right) => `IF(${right}_priv = 'Y', '${right.toUpperCase()}', NULL)`)
  .join(', ');

export const mysqlAccounts = `SELECT ${account()}, concat_ws(', ', ${serverRights}) FROM mysql.user
WHERE ${canLogIn} AND user <> 'mariadb.sys' ORDER BY 1`;

const conflictingRoles = (pairs: NonNullable<SecuritySettings['conflicts']>): string => {
  if (pairs.length === 0) return '';
  const listed = `(${pairs.map((pair) => `SELECT '${pair.role}' AS a, '${pair.with}' AS b`).join(' UNION ')}) conflicts`;
  return `
UNION ALL SELECT holder, ${text("concat(a, ' + ', b)")} FROM ${holdings} JOIN ${listed} ON substring_index(held, '@', 1) IN (a, b)
GROUP BY holder, a, b HAVING count(*) > 1
UNION ALL SELECT NULL, concat('Role ', a, ' or ', b, ' does not exist.') FROM ${listed}
WHERE (SELECT count(DISTINCT user) FROM mysql.user WHERE ${text('user')} IN (a, b)) < 2`;
};

export const mysqlQueries = ({ conflicts = [] }: SecuritySettings): Record<string, string> => ({
  // MariaDB does not show which sessions are encrypted, so this asks who may connect without it.
  'transit-encryption': `SELECT ${account()}, 'may connect remotely without TLS' FROM mysql.user
WHERE ${canLogIn} AND NOT ${isLocal} AND ssl_type = '' /*!50708 AND NOT @@require_secure_transport */ /*M!100502 AND NOT @@require_secure_transport */`,

  'dormant-accounts': `SELECT ${account()}, ${text("'password expired'")} FROM mysql.user WHERE ${isAdded} AND ${canLogIn} AND password_expired = 'Y'
UNION ALL SELECT NULL, concat('The server keeps no time of last login for ', group_concat(DISTINCT user), '. Query the ERP''s own login table.')
FROM mysql.user WHERE ${isAdded} AND ${canLogIn} AND password_expired <> 'Y'
  AND ${text('user')} NOT IN (SELECT ${text('p.user')} FROM information_schema.processlist p) HAVING count(*) > 0`,

  'shared-accounts': `SELECT DISTINCT ${text('user')}, 'generic name' FROM mysql.user
WHERE lower(user) REGEXP '^(admin|administrator|dba|demo|guest|operator|ops|root|shared|temp|test|user)[_0-9]*$'
  AND host <> '' AND ${isAdded}
UNION ALL SELECT user, concat('in use from ', count(*), ' addresses')
FROM (SELECT DISTINCT user, left(host, char_length(host) - locate(':', reverse(host))) AS address FROM information_schema.processlist) clients
GROUP BY user HAVING count(*) > 2
UNION ALL ${seesSessions}`,

  'privileged-accounts': `SELECT holder, left(group_concat(rights SEPARATOR ', '), 200) FROM ${holdings}
JOIN (SELECT ${account()} AS held, ${text(`concat_ws(', ', ${serverRights})`)} AS rights FROM mysql.user
  UNION SELECT ${account()}, 'may change the grant tables' FROM mysql.db WHERE 'mysql' LIKE db AND (${mayChange} OR insert_priv = 'Y')
  /*!80000 UNION SELECT ${account()}, priv FROM mysql.global_grants WHERE priv REGEXP 'ADMIN$|^SET_' */) rights USING (held)
WHERE rights <> '' GROUP BY holder`,

  'conflicting-duties': `SELECT holder, 'may change both business data and the audit trail' FROM ${holdings}
JOIN (SELECT ${account()} AS held, 1 AS audit, 1 AS business FROM mysql.user WHERE ${mayChange}
  UNION SELECT ${account()}, 1, 1 FROM mysql.db WHERE DATABASE() LIKE db AND ${mayChange}
  UNION SELECT ${account()}, ${isAudit}, NOT (${isAudit}) FROM mysql.tables_priv
  WHERE db = DATABASE() AND concat(table_priv, column_priv) REGEXP 'Update|Delete|Drop') rights USING (held)
WHERE EXISTS (SELECT 1 FROM ${tables} AND ${isAudit})
GROUP BY holder HAVING max(audit) AND max(business)${conflictingRoles(conflicts)}`,

  'audit-logging': `SELECT 'audit log', 'neither an audit plugin nor the general log is on' FROM DUAL
WHERE NOT (@@general_log AND @@log_output NOT LIKE '%NONE%')
  /*M! AND NOT EXISTS (SELECT 1 FROM information_schema.global_variables WHERE variable_name = 'SERVER_AUDIT_LOGGING' AND variable_value = 'ON') */
  /*!50700 AND NOT EXISTS (SELECT 1 FROM information_schema.plugins WHERE lower(plugin_name) LIKE '%audit%' AND plugin_status = 'ACTIVE') */`,

  // A single query cannot read a table that it finds in the catalogue, so this one drafts the query that does.
  'audit-gaps': `SELECT NULL, concat('Add audit-gaps to security.checks with the query: SELECT ', quote(table_name), ', max(', column_name,
  ') - min(', column_name, ') + 1 - count(*) AS missing FROM ', table_name, ' HAVING missing > 0 OR missing IS NULL')
FROM information_schema.columns WHERE table_schema = DATABASE() AND ${isAudit} AND extra LIKE '%auto_increment%'
UNION ALL SELECT NULL, 'Only a table with "audit" in its name and a numbered key can be checked.'`,
});
