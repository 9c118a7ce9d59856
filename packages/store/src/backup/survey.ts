/** What reconciliation needs of the store across all tenants. */

import { contextOf, withClient } from '../core/bulk-client.ts';
import { type NumberKind, raiseCounter } from '../ticket/number.ts';

export type OpenRecord = {
  kind: 'ticket' | 'approval' | 'migration' | 'upgrade';
  tenant: string;
  no: string;
};

/** Every record that should have a running workflow. */
export const openRecords = (uri: string): Promise<OpenRecord[]> =>
  withClient(uri, async (client) => {
    const { tickets, approvals, migrations, upgrades } = contextOf(client).rows;
    const options = { projection: { _id: 1 } };
    const cursors = [
      ['ticket', tickets.find({}, options)],
      ['approval', approvals.find({ open: true }, options)],
      ['migration', migrations.find({ open: true }, options)],
      ['upgrade', upgrades.find({ open: true }, options)],
    ] as const;
    const found: OpenRecord[] = [];
    for (const [kind, cursor] of cursors)
      for await (const { _id } of cursor) {
        const [tenant = '', no = ''] = _id.split('/');
        found.push({ kind, tenant, no });
      }
    return found;
  });

export type AskedReport = { tenant: string; contract: string; period: string; approval: string };

/** Quarterly reports that wait for signatures. */
export const askedReports = (uri: string): Promise<AskedReport[]> =>
  withClient(uri, async (client) => {
    const asked = contextOf(client).rows.quarterlyReports.find(
      { 'review.state': 'asked' },
      { projection: { review: 1 } },
    );
    return (await asked.toArray()).map(({ _id, review }) => {
      const [tenant = '', contract = '', period = ''] = _id.split('/');
      return { tenant, contract, period, approval: review?.approval ?? '' };
    });
  });

export const raiseCounters = (
  uri: string,
  highest: Iterable<{ tenant: string; kind: NumberKind; number: number }>,
): Promise<void> =>
  withClient(uri, async (client) => {
    for (const one of highest) await raiseCounter(contextOf(client).rows, one);
  });
