/** What reconciliation needs of the store across all tenants. */

import { contextOf, withClient } from '../../core/bulk-client.ts';
import { type NumberKind, raiseCounter } from '../../desk/ticket/number.ts';

export const raiseCounters = (
  uri: string,
  highest: Iterable<{ tenant: string; kind: NumberKind; number: number }>,
): Promise<void> =>
  withClient(uri, async (client) => {
    for (const one of highest) await raiseCounter(contextOf(client).rows, one);
  });
