import { openClient } from '../../core/client.ts';
import { collectionsOf } from '../../core/collections.ts';

/** The tenants that have any master data in the store at `uri`. */
export const tenantsIn = async (uri: string): Promise<string[]> => {
  const client = openClient(uri, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 1 });
  try {
    return await collectionsOf(client.db()).registers.distinct('tenant');
  } finally {
    await client.close();
  }
};
