/**
 * What each engine adds to the writer hold:
 * - `accounts DATABASE` and `jobs_of DATABASE` print the rows of `hold-queries.ts`, and fail if they may not be read.
 * - `account_changes DATABASE` turns the accounts' rows on its input into lines of the ledger.
 * - `execute SCOPE` runs the statements on its input, and `end_sessions` disconnects the held accounts.
 * - `access_of DATABASE` prints the state that both a hold and a restore change.
 * - `carry_over LEFT FOUND BASELINE LEDGER` keeps the customer's changes to that state after a restore.
 * - `running_jobs DATABASE` prints a count.
 */
import type { DatabaseEngine } from '../rules.ts';
import { bash } from './bash.ts';
import * as queries from './hold-queries.ts';

const query = (name: string, text: string): string => `${name}() { cat <<'SQL'\n${text.trim()}\nSQL\n}`;

/** A session keeps the privileges that it had on its database, so it is ended by the hold and again by the release. */
const mysql = bash`
job_scope=data
about() { { echo "SET @db = _utf8mb4 x'$(printf %s "$1" | od -An -vtx1 | tr -d ' \n')' COLLATE utf8mb4_bin;"; cat; } | sql; }
accounts() { accounts_sql | about "$1"; }
jobs_of() { jobs_sql | about "$1"; }
account_changes() { awk -F'\t' -v OFS='\t' '{ print "grant", "account", $1, $7, $8 }'; }
execute() { sql; }
access_of() { about "$1" <<<"SELECT concat(@db, '.', event_name) FROM information_schema.events WHERE event_schema = @db AND status = 'DISABLED'"; }
# An event stays off if it was off before this hold, and on if it was enabled after the upgrade.
carry_over() {
  awk -F'\t' 'n == 1 { left[$0] } n == 2 { off[$0] } n == 3 { delete off[$3] }
    n == 4 && !($3 in off) { print; delete left[$3] }
    n == 5 && ($1 != "data" || $3 in left)' n=1 "$1" n=2 "$2" n=3 "$4" n=4 "$3" n=5 "$4" | put ledger
}
sessions() { about "$1" <<<"SELECT user, id, host FROM information_schema.processlist WHERE coalesce(db, @db) = @db"; }
running_jobs() { about "$1" <<<"SELECT count(*) FROM information_schema.processlist WHERE db = @db AND command = 'Connect'"; }
end_sessions() {
  local name user id host error
  for name in "\${held_databases[@]}"; do sessions "$name"; done | sort -u | while IFS=$'\t' read -r user id host; do
    grep -qxF -- "$user" "$dir/users" || continue
    error=$(sql 2>&1 <<<"KILL $id") || [[ $error = *'ERROR 109'[45]* ]] || fail "$error"
    [[ $error != *'ERROR 1095'* ]] || { say unheld account "$user" noPrivilege; continue; }
    say ended session "$user@$host #$id"
  done
}
after_release() { end_sessions; }`;

/**
 * Withdraws CONNECT, which the database's owner may do, and which no table of the new release escapes. Where a writer has
 * it through PUBLIC or a group, the other roles get it directly for the duration.
 */
const postgresql = bash`
job_scope=cron
accounts() { accounts_sql | sql "$1" -F $'\t'; }
cron_home() { cron_sql | sql "$maintenance"; }
jobs_of() {
  local home found
  home=$(cron_home) || return
  [ -n "$home" ] || return 0
  found=$(sql "$home" <<<"SELECT 1 FROM pg_extension WHERE extname = 'pg_cron'") || return
  [ -n "$found" ] || return 0
  jobs_sql | sql "$home" -F $'\t' -v db="$1" && [ "$(hidden_sql | sql "$home")" = 0 ]
}
account_changes() {
  local names
  names=$(cut -f1)
  sql "$maintenance" -F $'\t' -v db="$1" -v held="$names" <<'SQL'
WITH d AS (SELECT * FROM pg_database WHERE datname = :'db'),
held AS (SELECT oid FROM pg_roles WHERE rolname = ANY (string_to_array(:'held', E'\n'))),
others AS (SELECT oid FROM pg_roles WHERE rolcanlogin AND NOT rolsuper EXCEPT TABLE held),
acl AS (SELECT a.* FROM d, aclexplode(coalesce(datacl, acldefault('d', datdba))) a WHERE privilege_type = 'CONNECT'),
taken AS (SELECT acl.* FROM acl, d WHERE grantor = datdba AND grantee <> datdba AND grantee NOT IN (TABLE others)
  AND grantee NOT IN (SELECT grantor FROM acl) AND EXISTS (SELECT FROM held WHERE grantee = 0 OR pg_has_role(held.oid, grantee, 'USAGE'))),
changes AS (SELECT grantee, is_grantable, true AS takes FROM taken UNION ALL SELECT oid, false, false FROM others
  WHERE oid NOT IN (SELECT grantee FROM acl) AND EXISTS (SELECT FROM taken WHERE grantee = 0 OR pg_has_role(oid, grantee, 'USAGE')))
SELECT 'data', 'account', who, CASE WHEN takes THEN take ELSE give END, CASE WHEN takes THEN give ELSE take END
FROM changes, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') who,
  encode(convert_to(format('REVOKE CONNECT ON DATABASE %I FROM %s', :'db', who), 'UTF8'), 'hex') take,
  encode(convert_to(format('GRANT CONNECT ON DATABASE %I TO %s%s', :'db', who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END), 'UTF8'), 'hex') give
ORDER BY takes
SQL
}
access_of() {
  sql "$1" -F $'\t' <<'SQL'
SELECT format('REVOKE CONNECT ON DATABASE %I FROM %s CASCADE;', datname, who),
  format('GRANT CONNECT ON DATABASE %I TO %s%s;', datname, who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))), coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') who
WHERE datname = current_database() AND privilege_type = 'CONNECT' AND grantor = datdba AND grantee <> datdba
SQL
}
carry_over() {
  local statement error
  { comm -23 <(sort "$1") <(sort "$2") | cut -sf1; comm -13 <(sort "$1") <(sort "$2") | cut -sf2; } | while IFS= read -r statement; do
    error=$(execute data 2>&1 <<<"$statement") || [[ $error = *42704:* ]] || fail "$error"
  done
}
execute() {
  local output home=$maintenance
  [ "$1" != cron ] || home=$(cron_home)
  # A GRANT that the role may not give only warns.
  output=$(sql "$home" -v VERBOSITY=verbose 2>&1) && [[ $output != *0100[67]:* ]] || { echo "$output" >&2; return 1; }
}
sessions() { sql "$maintenance" -v db="$1" <<<"SELECT usename FROM pg_stat_activity WHERE datname = :'db'"; }
running_jobs() { sql "$maintenance" -v db="$1" <<<"SELECT count(*) FROM pg_stat_activity WHERE datname = :'db' AND application_name = 'pg_cron'"; }
end_sessions() { for name in "\${held_databases[@]}"; do end_sql | sql "$maintenance" -v db="$name" -v held="$(<"$dir/users")"; done; }
after_release() { :; }`;

const endPostgresSessions = String.raw`
SELECT CASE WHEN NOT ${queries.postgresMaySignal} THEN E'writer\tunheld\taccount\t' || rolname || E'\tnoPrivilege'
  WHEN pg_terminate_backend(pid) THEN concat(E'writer\tended\tsession\t', rolname, '@' || host(client_addr), ' #', pid) END
FROM pg_stat_activity JOIN pg_roles r ON r.oid = usesysid
WHERE datname = :'db' AND rolname = ANY (string_to_array(:'held', E'\n')) AND NOT has_database_privilege(r.oid, datid, 'CONNECT')`;

export const holdEngines: Record<DatabaseEngine, string[]> = {
  mysql: [
    query('accounts_sql', queries.mysqlAccounts('@db')),
    query('jobs_sql', queries.mysqlJobs('@db')),
    mysql,
  ],
  postgresql: [
    query('accounts_sql', queries.postgresAccounts),
    query('cron_sql', queries.cronDatabase),
    query('hidden_sql', queries.cronHidesJobs),
    query('jobs_sql', queries.cronJobs(":'db'")),
    query('end_sql', endPostgresSessions),
    postgresql,
  ],
};
