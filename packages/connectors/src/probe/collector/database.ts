/** Reads the sessions of a site's own databases, on a server that may hold other sites' too. */

import { databaseState, forDatabase } from '@perennial/domain/delivery/site-survey/databases';
import {
  type Collected,
  type DatabaseScope,
  collectorLimits as limits,
} from '@perennial/domain/prevention/collector/rules';
import type { CollectorContext } from '@perennial/domain/prevention/collector/schema';
import { withQuery } from '../../upgrade/data/session.ts';
import type { ProbeSite } from '../port.ts';
import { mysqlSessions } from './mysql.ts';
import { postgresSessions } from './postgres.ts';
import { findBlocking, findSlow } from './sessions.ts';

const grants = {
  postgresql: 'GRANT pg_read_all_stats TO …; track_activities = on',
  mysql: 'GRANT PROCESS ON *.* TO …',
};

export const collectSessions = async (
  { kind, databases, ifGranted, excluded }: DatabaseScope & { kind: 'blocking' | 'slow' },
  site: ProbeSite,
  context: CollectorContext,
  signal: AbortSignal,
): Promise<Collected> => {
  const connection = { ...(await site.database()), allow: site.allow };
  const neighbours = context.neighbours.map(({ database, claims }) => ({ home: { database }, claims }));
  return withQuery(
    connection,
    { timeoutMs: limits.timeoutMs, signal },
    async (query, engine): Promise<Collected> => {
      const reader = engine === 'mysql' ? mysqlSessions : postgresSessions;
      const listed = await query(reader.databases);
      const database = listed.find(([, isHome]) => isHome === '1')?.[0];
      if (!database) throw new Error('The connection URL names no database');
      const own = listed.flatMap(([name, , isGranted]) => {
        const patterns = [
          ...databases,
          ...(site.ownDatabases ?? []),
          ...(isGranted === '1' ? ifGranted : []),
        ];
        const claimant = { home: { database }, claims: forDatabase(patterns, database) };
        return name && databaseState(claimant, neighbours, excluded, name) === 'covered' ? name : [];
      });
      const names = own.map((name) => `'${Buffer.from(name).toString('hex').toUpperCase()}'`);
      const sessions = await reader.sessions(query, names.join());
      if (!sessions) return { anomalies: [], gap: 'privilege', output: grants[engine] };
      if (kind === 'blocking') await reader.addLocks?.(query, sessions);
      const found = (kind === 'blocking' ? findBlocking : findSlow)(
        sessions,
        (name) => name !== null && own.includes(name),
      );
      return {
        ...found,
        ...(sessions.length >= limits.sessions && { gap: 'tooMany' }),
        output: `==> ${own.join(', ')} <==\n${found.output}`,
      };
    },
  );
};
