/** What a site is like, as its users and its database say. */
import { readTables } from '../erp/copies.ts';
import { withClient } from '../erp/database.ts';
import { healthOf } from '../erp/process.ts';
import { schemaVersion } from '../erp/schema.ts';
import type { DemoSite } from './world.ts';

/** Everything a rollback has to bring back. */
export const stateOf = ({ site }: Pick<DemoSite, 'site'>) =>
  withClient(site.database, async (client) => {
    const { tables } = await site.place.release('1.0.0');
    return { version: await schemaVersion(client), rows: await readTables(client, tables) };
  });

/** The version that answers users; undefined while they are kept out. */
export const inService = async ({ site }: Pick<DemoSite, 'site'>): Promise<string | undefined> => {
  const health = await healthOf(site.port);
  return health && !health.closed ? health.version : undefined;
};
