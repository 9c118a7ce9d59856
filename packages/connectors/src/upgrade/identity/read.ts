/** Reads a database's identity from this process, or as a site's scripts would reach it. */
import {
  type DatabaseRoute,
  databaseIdentity,
  type ReachedDatabase,
} from '@perennial/domain/delivery/site-data/identity';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { preamble, readUrl } from '@perennial/domain/delivery/site-data/scripts/common';
import { mysql } from '@perennial/domain/delivery/site-data/scripts/mysql';
import { postgresql } from '@perennial/domain/delivery/site-data/scripts/postgresql';
import { shorten } from '@perennial/domain/text/rules';
import { isMysqlAddress } from '../../database/mysql/address.ts';
import { reasonOf } from '../../errors.ts';
import type { ProbeSite } from '../../probe/port.ts';
import { runProbe } from '../../probe/run.ts';
import type { AgentSite } from '../agent/probe.ts';
import type { UpgradeTarget } from '../ports.ts';
import { endOf } from '../redact.ts';
import { identityQueries } from './queries.ts';

const timeoutMs = 10_000;

export const unreached = (route: DatabaseRoute, error: unknown): ReachedDatabase => ({
  route,
  failure: shorten(reasonOf(error), 300),
});

const reach = async (route: DatabaseRoute, read: () => Promise<string>): Promise<ReachedDatabase> => {
  try {
    const [instance, lineage, role] = (await read()).trim().split(/\s/).slice(-3);
    return { route, identity: databaseIdentity.parse({ instance, lineage, role }) };
  } catch (error) {
    return unreached(route, error);
  }
};

const engineAt = (url: string): DatabaseEngine => (isMysqlAddress(url) ? 'mysql' : 'postgresql');

export const identifyDirectly = (
  route: DatabaseRoute,
  site: ProbeSite,
  signal: AbortSignal,
): Promise<ReachedDatabase> =>
  reach(route, async () => {
    const query = identityQueries[engineAt((await site.database()).url)];
    const { outcome, rows, evidence } = await runProbe({ how: 'sql', query, timeoutMs }, site, {
      signal,
      anyRole: true,
    });
    if (outcome !== 'ok') throw new Error(evidence);
    return rows?.[0]?.[0] ?? '';
  });

const clients: Record<DatabaseEngine, string> = {
  postgresql: `${postgresql.connect}\ndb_connect\nsql "$db"`,
  mysql: `${mysql.connect}\ndb_connect\nsql -D "$db"`,
};

const engineIn = (env: Record<string, string>): DatabaseEngine | undefined => {
  const url = env.BACKUP_DATABASE_URL ?? env.DATABASE_URL;
  if (url) return engineAt(url);
  if (env.PGDATABASE ?? env.PGSERVICE) return 'postgresql';
  return env.MYSQL_DATABASE ? 'mysql' : undefined;
};

/** Connects as the built-in backup does. It runs none of the vendor's scripts, and creates no journal. */
export const identifyFromScripts = async (
  { journal }: UpgradeTarget,
  signal: AbortSignal,
): Promise<ReachedDatabase[]> => {
  if (!journal) return [];
  const { shell, folder, secrets } = journal;
  const through = (route: DatabaseRoute, env: Record<string, string>): Promise<ReachedDatabase>[] => {
    const engine = engineIn(env);
    if (!engine) return [];
    const script = `${preamble}\n${readUrl}\n${clients[engine]} <<<${quote(identityQueries[engine])}`;
    const exports = Object.entries(env).map(([name, value]) => `export ${name}=${quote(value)}\n`);
    const program = `${exports.join('')}cd ${quote(folder)} && exec bash --norc -c ${quote(script)} </dev/null\n`;
    const read = async (): Promise<string> => {
      const limited = AbortSignal.any([signal, AbortSignal.timeout(3 * timeoutMs)]);
      const { exitCode, stdout, stderr } = await shell.run(program, { signal: limited });
      if (exitCode !== 0) throw new Error(endOf(stderr, secrets));
      return stdout;
    };
    return [reach(route, read)];
  };
  const { BACKUP_DATABASE_URL, ...usual } = journal.env;
  return Promise.all([
    ...through('scripts', usual),
    ...(BACKUP_DATABASE_URL ? through('BACKUP_DATABASE_URL', journal.env) : []),
  ]);
};

/** The agent's side. It reaches only the databases that its own file names. */
export const identifyAtAgent = async (
  target: UpgradeTarget,
  { env, secrets, checks }: AgentSite,
  signal: AbortSignal,
): Promise<ReachedDatabase[]> => {
  const at = (route: DatabaseRoute, url: string | undefined) =>
    url
      ? identifyDirectly(
          route,
          { allow: [], database: async () => ({ url, trusted: true, atAgent: true }) },
          signal,
        )
      : [];
  const found = await Promise.all([
    identifyFromScripts(target, signal),
    at('DATABASE_URL', secrets?.DATABASE_URL ?? env?.DATABASE_URL),
    at('checks.database', checks?.database),
  ]);
  return found.flat();
};
