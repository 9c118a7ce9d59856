/** The stored ledgers. An entry is written once, with its audit event, and never changed. */
import type { LedgerEntry } from '@perennial/domain/ledger/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { appendAudit } from '@perennial/store/audit/append';
import { entryOf } from '@perennial/store/audit/entry';
import type { StoreContext } from '@perennial/store/core/context';

export type CustomerScope = Scope & { customer: string };

export const ledgerRepository = ({ rows, transact, now }: StoreContext) => ({
  async entries({ tenant, customer }: CustomerScope): Promise<LedgerEntry[]> {
    const found = await rows.ledgerEntries.find({ tenant, customer }).sort({ 'entry.seq': 1 }).toArray();
    return found.map(({ entry }) => entry);
  },
  /** Returns false, and writes nothing, if somebody else has taken these numbers. */
  append(scope: CustomerScope, entries: readonly LedgerEntry[]): Promise<boolean> {
    const { tenant, customer } = scope;
    const added = entries.map((entry) => ({
      _id: `${tenant}/${customer}/${entry.seq}`,
      tenant,
      customer,
      // MongoDB would store an undefined member as null.
      entry: JSON.parse(JSON.stringify(entry)),
    }));
    const events = added.map(({ entry }) => {
      const { link, about, ...logged } = entry;
      return entryOf(scope, {
        type: 'ledger',
        id: customer,
        customer,
        action: 'ledger.posted',
        at: now(),
        rev: entry.seq,
        record: entry,
        changes: [{ path: '/entry', old: null, new: logged }],
      });
    });
    return transact(async (session) => {
      if (await rows.ledgerEntries.findOne({ _id: added[0]?._id }, { session })) return false;
      await rows.ledgerEntries.insertMany(added, { session });
      await appendAudit(rows, session, events);
      return true;
    });
  },
  /** The ids of the customer's contracts that a release without a ledger created. */
  async olderContracts({ tenant, customer }: CustomerScope): Promise<string[]> {
    const { ledgerSince } = (await rows.storeInfo.findOne({ _id: 'store' })) ?? {};
    if (ledgerSince === undefined) return [];
    return rows.contracts.distinct('id', { tenant, customer, createdAt: { $lt: ledgerSince } });
  },
  /** Those with a contract. */
  customers: (tenant: string): Promise<string[]> => rows.contracts.distinct('customer', { tenant }),
});

export type LedgerRepository = ReturnType<typeof ledgerRepository>;
