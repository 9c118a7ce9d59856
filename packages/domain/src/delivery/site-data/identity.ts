/** Tells databases apart by what their servers report, because one database can have many URLs and two can share one. */
import { asEvidence, msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { TestResult } from '../site-test/rules.ts';

/** The settings by which a site's database is reached, those that write first. `scripts`: the variables of its steps. */
const databaseRoutes = [
  'scripts',
  'BACKUP_DATABASE_URL',
  'DATABASE_URL',
  'connection',
  'readOnlyConnection',
  'checks.database',
] as const;
export type DatabaseRoute = (typeof databaseRoutes)[number];

export const databaseIdentity = z.strictObject({
  /** A hash of the database and its running server. It differs in a clone, and changes on a restart, so it is read anew each time. */
  instance: z.string().max(100),
  /** A hash that a replica shares with its primary. */
  lineage: z.string().max(100),
  /** PostgreSQL has a physical `standby` or a logical `subscriber`. The lineage of a MySQL `replica` is only its name. */
  role: z.enum(['primary', 'standby', 'replica', 'subscriber']),
});
export type DatabaseIdentity = z.infer<typeof databaseIdentity>;

export const reachedDatabase = z.strictObject({
  route: z.enum(databaseRoutes),
  identity: databaseIdentity.optional(),
  failure: z.string().max(1_000).optional(),
});
export type ReachedDatabase = z.infer<typeof reachedDatabase>;

type Identified = { route: DatabaseRoute; identity: DatabaseIdentity };

const onlyReads = ({ route }: ReachedDatabase): boolean =>
  route === 'readOnlyConnection' || route === 'checks.database';

export const identified = (all: readonly ReachedDatabase[]): Identified[] =>
  all
    .flatMap(({ route, identity }) => (identity ? { route, identity } : []))
    .sort((a, b) => databaseRoutes.indexOf(a.route) - databaseRoutes.indexOf(b.route));

const relationOf = (main: DatabaseIdentity, other: DatabaseIdentity): 'same' | 'unproven' | 'different' => {
  if (other.instance === main.instance) return 'same';
  if (other.role === 'subscriber') return 'unproven';
  if (other.lineage !== main.lineage || other.role === 'primary') return 'different';
  return other.role === 'standby' ? 'same' : 'unproven';
};

/** Whether all of one site's routes lead to the same data. Returns undefined if it has only one. */
export const compareRoutes = (all: readonly ReachedDatabase[]): TestResult | undefined => {
  if (all.length < 2) return undefined;
  const known = identified(all);
  const [main] = known;
  const { different, unproven } = main
    ? Object.groupBy(known, ({ identity }) => relationOf(main.identity, identity))
    : {};
  const routesOf = (some: readonly ReachedDatabase[]): string => some.map(({ route }) => route).join(', ');
  if (main && different)
    return {
      outcome: 'failed',
      ...asEvidence(msg('identity.different', { routes: routesOf(different), main: main.route })),
    };
  const unread = all.filter(({ identity }) => !identity);
  if (unread.length > 0) {
    const evidence = msg('identity.unread', {
      routes: routesOf(unread),
      detail: unread[0]?.failure ?? '',
    });
    // A vendor's own steps may need no database client on the site's machine.
    return {
      outcome: unread.every(({ route }) => route === 'scripts') ? 'warning' : 'notTried',
      ...asEvidence(evidence),
    };
  }
  return main && unproven
    ? {
        outcome: 'warning',
        ...asEvidence(msg('identity.replica', { routes: routesOf(unproven), main: main.route })),
      }
    : { outcome: 'passed', ...asEvidence(msg('identity.same', { routes: routesOf(known) })) };
};

/** Returns the staging site's route that leads to the production site's database, if any does. */
export const sharedRoute = (
  staging: readonly ReachedDatabase[],
  production: readonly ReachedDatabase[],
): DatabaseRoute | undefined => {
  const all = identified(production);
  // A production site that reads the staging database by mistake does not own it.
  const owned = all.every(onlyReads) ? all : all.filter((one) => !onlyReads(one));
  return identified(staging).find(({ identity }) =>
    owned.some((one) => one.identity.instance === identity.instance),
  )?.route;
};
