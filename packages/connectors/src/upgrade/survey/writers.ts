/** The accounts, sessions and scheduled jobs that can write to a site's databases. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import {
  cronDatabase,
  cronHidesJobs,
  cronJobs,
  mysqlAccounts,
  mysqlJobs,
  mysqlSeesSessions,
  postgresAccounts,
} from '@perennial/domain/delivery/site-data/scripts/hold-queries';
import {
  type BlindSpot,
  type Findings,
  type FoundItem,
  obstacles,
} from '@perennial/domain/delivery/site-survey/schema';
import { isPermissionDenied } from '../../probe/sql.ts';
import type { Query } from '../data/catalogue.ts';

type Rows = Awaited<ReturnType<Query>>;
type Reader = (query: Query, databases: string[]) => Promise<Findings>;

const hex = (text: string): string => Buffer.from(text).toString('hex');

const obstacleIn = (found: unknown[]): Pick<FoundItem, 'obstacle'> => {
  const obstacle = obstacles.find((one) => found.includes(one));
  return obstacle ? { obstacle } : {};
};

const accountsIn = (rows: Rows): FoundItem[] =>
  [...Map.groupBy(rows, ([name]) => name ?? '')].map(([name, grants]) => ({
    kind: 'accounts',
    name,
    ...obstacleIn(grants.map(([, , obstacle, isOwn]) => (isOwn === '1' ? 'ownAccount' : obstacle))),
  }));

const sessionsIn = (rows: Rows): FoundItem[] =>
  rows.map(([name, host]) => ({ kind: 'sessions', name: name ?? '', ...(host && { detail: host }) }));

const readJobs = async (
  databases: string[],
  read: (database: string) => Promise<Rows>,
): Promise<FoundItem[]> => {
  const jobs: FoundItem[] = [];
  for (const database of databases)
    for (const [name, obstacle, schedule] of await read(database))
      jobs.push({
        kind: 'jobs',
        name: name ?? '',
        ...(database !== databases[0] && { database }),
        ...(schedule && { detail: schedule }),
        ...obstacleIn([obstacle]),
      });
  return jobs;
};

const isTrue = ([row]: Rows): boolean => row?.[0] === '1';

const mysql: Reader = async (query, databases) => {
  const literal = (name: string): string => `_utf8mb4 x'${hex(name)}' COLLATE utf8mb4_bin`;
  // With lower_case_table_names=1, MySQL 8's catalogue has explicit collations, which conflict with a literal's.
  // A variable's collation is implicit. The writer hold passes the name in the same way.
  const about = async (name: string, sql: (db: string) => string): Promise<Rows> => {
    await query(`SET @db = ${literal(name)}`);
    return query(sql('@db'));
  };
  // PAD_CHAR_TO_FULL_LENGTH would pad the accounts' names.
  await query("SET sql_mode = ''");
  const unknown: BlindSpot[] = [];
  const grants: Rows[] = [];
  try {
    for (const name of databases) grants.push(await about(name, mysqlAccounts));
  } catch (error) {
    if (!isPermissionDenied(error)) throw error;
    unknown.push({ kind: 'accounts', needs: 'SELECT ON mysql.*' });
  }
  if (!isTrue(await query(`SELECT ${mysqlSeesSessions}`)))
    unknown.push({ kind: 'sessions', needs: 'PROCESS' });
  const sessions =
    await query(`SELECT DISTINCT user, substring_index(host, ':', 1) FROM information_schema.processlist
    WHERE id <> connection_id() AND db IN (${databases.map(literal).join(', ')})`);
  try {
    // The catalogue silently omits events that the account may not see, but this statement fails.
    for (const name of databases) await query(`SHOW EVENTS FROM \`${name.replaceAll('`', '``')}\``);
  } catch (error) {
    if (!isPermissionDenied(error)) throw error;
    unknown.push({ kind: 'jobs', needs: 'EVENT' });
  }
  const jobs = await readJobs(databases, (name) => about(name, mysqlJobs));
  return { items: [...accountsIn(grants.flat()), ...sessionsIn(sessions), ...jobs], unknown };
};

const postgresLiteral = (name: string): string => `convert_from(decode('${hex(name)}', 'hex'), 'UTF8')`;

const readCron: Reader = async (query, databases) => {
  const home = (await query(cronDatabase))[0]?.[0];
  if (!home) return { items: [], unknown: [] };
  const unknown: BlindSpot[] = [{ kind: 'jobs', needs: 'SELECT ON cron.job (pg_cron)' }];
  if (home !== databases[0]) return { items: [], unknown };
  if (!isTrue(await query("SELECT count(*) FROM pg_extension WHERE extname = 'pg_cron'")))
    return { items: [], unknown: [] };
  try {
    const items = await readJobs(databases, (name) => query(cronJobs(postgresLiteral(name))));
    return { items, unknown: isTrue(await query(cronHidesJobs)) ? unknown : [] };
  } catch (error) {
    if (!isPermissionDenied(error)) throw error;
    return { items: [], unknown };
  }
};

const postgresql: Reader = async (query, databases) => {
  const listed = `datname IN (${databases.map(postgresLiteral).join(', ')})`;
  const grants = await query(postgresAccounts);
  // Of another database, the catalogue shows who has privileges, but not which. Those without any here count as writers.
  const elsewhere = await query(`SELECT rolname, rolname,
      CASE WHEN NOT bool_and(pg_has_role(datdba, 'USAGE')) THEN 'noPrivilege' END, bool_or(pg_has_role(r.oid, datdba, 'MEMBER'))::int
    FROM (SELECT DISTINCT dbid, refobjid FROM pg_shdepend WHERE deptype IN ('a', 'o')) s
    JOIN pg_database d ON d.oid = dbid JOIN pg_roles r ON pg_has_role(r.oid, refobjid, 'MEMBER')
    WHERE ${listed} AND rolcanlogin AND NOT rolsuper GROUP BY rolname HAVING bool_and(datname <> current_database())`);
  const sessions = await query(`SELECT DISTINCT usename, host(client_addr) FROM pg_stat_activity
    WHERE ${listed} AND usename IS NOT NULL AND pid <> pg_backend_pid()`);
  const { items, unknown } = await readCron(query, databases);
  return { items: [...accountsIn([...grants, ...elsewhere]), ...sessionsIn(sessions), ...items], unknown };
};

/** `query` is connected to the first database, with the account that the writer hold uses. Disabled jobs are not listed. */
export const readWriters = (query: Query, engine: DatabaseEngine, databases: string[]): Promise<Findings> =>
  ({ mysql, postgresql })[engine](query, databases);
