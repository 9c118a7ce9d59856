import { withClient } from '../core/bulk-client.ts';

/** Deletes the read model of a tenant's open records, as a restore from an older backup would. Returns their number. */
export const dropOpen = (
  uri: string,
  collection: 'tickets' | 'migrations' | 'upgrades',
  tenant: string,
): Promise<number> =>
  withClient(uri, async (client) => {
    // Closed tickets are in the archive.
    const filter = collection === 'tickets' ? { tenant } : { tenant, open: true };
    return (await client.db().collection(collection).deleteMany(filter)).deletedCount;
  });
