/** The default queries that have a MySQL and MariaDB form. Rows mean the same as in postgres.ts. */

const ownGrantee = `concat('''', replace(current_user(), '@', '''@'''), '''')`;

const queries: Record<string, string> = {
  // Every server has a local root account. Without PROCESS, the process list silently omits other accounts.
  'shared-accounts': `SELECT DISTINCT convert(user USING utf8mb4) COLLATE utf8mb4_bin, 'generic name' FROM mysql.user
WHERE lower(user) REGEXP '^(admin|administrator|dba|demo|guest|operator|ops|root|shared|temp|test|user)[_0-9]*$'
  AND host <> '' AND NOT (user = 'root' AND host IN ('localhost', '127.0.0.1', '::1', lower(@@hostname)))
UNION ALL SELECT user, concat('in use from ', count(*), ' addresses')
FROM (SELECT DISTINCT user, regexp_replace(host, ':[0-9]+$', '') AS address FROM information_schema.processlist) clients
GROUP BY user HAVING count(*) > 2
UNION ALL SELECT NULL, 'Grant PROCESS directly to this account to see the sessions of other accounts.' FROM DUAL
WHERE NOT EXISTS (SELECT 1 FROM information_schema.user_privileges WHERE privilege_type = 'PROCESS' AND grantee = ${ownGrantee})`,
};

/** A check without a MySQL form is inconclusive, and says how to supply a query. */
export const mysqlQuery = (id: string): string =>
  queries[id] ??
  `SELECT NULL, 'There is no default query for MySQL or MariaDB. Add ${id} to security.checks in the product file.'`;
