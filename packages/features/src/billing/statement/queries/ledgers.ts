/** The stored ledgers. An entry is written once, with its audit event, and never changed. */

import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Opening } from '@perennial/domain/contracts/opening/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { historyFrom, type VersionInForce } from '@perennial/store/contracts/contract/history';
import { chargesOf } from '@perennial/store/contracts/entitlement/ledger';
import type { Charge } from '@perennial/store/contracts/entitlement/port';
import type { StoreContext } from '@perennial/store/core/context';
import { subjectOf } from '@perennial/store/platform/approval/row';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import type { SubmittedStatement } from '../records.ts';
import { confirmationOf } from './confirmation.ts';

export type CustomerScope = Scope & { customer: string };

export type ContractFacts = {
  contract: Contract;
  history: VersionInForce[];
  enteredAt: number;
  /** Each version, by its number. */
  written: Map<number, Contract>;
  opening: Opening | undefined;
  charges: Charge[];
};

export const ledgerRepository = ({ rows, transact, now }: StoreContext) => ({
  async entries({ tenant, customer }: CustomerScope): Promise<LedgerEntry[]> {
    const found = await rows.ledgerEntries.find({ tenant, customer }).sort({ 'entry.seq': 1 }).toArray();
    return found.map(({ entry }) => entry);
  },
  /** Of every customer. */
  async allEntries(tenant: string): Promise<Map<string, LedgerEntry[]>> {
    const found = await rows.ledgerEntries.find({ tenant }).sort({ 'customer': 1, 'entry.seq': 1 }).toArray();
    return new Map(
      [...Map.groupBy(found, ({ customer }) => customer)].map(([id, own]) => [
        id,
        own.map(({ entry }) => entry),
      ]),
    );
  },
  /** The contracts in the scope with their histories, opening positions and overage, in three queries. */
  async contracts({ tenant, customer }: Scope): Promise<ContractFacts[]> {
    const versions = await rows.contracts
      .find({ tenant, ...(customer !== undefined && { customer }) }, { projection: { draft: 0 } })
      .toArray();
    const byId = Map.groupBy(
      versions.sort((a, b) => (a._id < b._id ? -1 : 1)),
      ({ id }) => id,
    );
    const ids = { $in: [...byId.keys()] };
    const [openings, billed] = await Promise.all([
      rows.openings.find({ _id: { $in: ids.$in.map((id) => `${tenant}/${id}`) } }).toArray(),
      rows.holdings
        .find({
          $or: [
            { tenant, 'contract': ids, 'holding.billed': { $gt: 0 } },
            { tenant, 'past.contract': ids, 'past.holding.billed': { $gt: 0 } },
          ],
        })
        .toArray(),
    ]);
    const openingOf = new Map(openings.map(({ record }) => [record.contract, record]));
    const billedTo = Map.groupBy(billed, (row) => row.customer);
    return versions
      .filter(({ latest }) => latest)
      .map(({ id, contract }) => ({
        contract,
        history: historyFrom(byId.get(id) ?? []),
        enteredAt: Math.min(...(byId.get(id) ?? []).map(({ createdAt }) => createdAt)),
        written: new Map(byId.get(id)?.map((one) => [one.version, one.contract])),
        opening: openingOf.get(id),
        charges: (billedTo.get(contract.customer) ?? []).flatMap((row) => chargesOf(row, id)),
      }));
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
  /** When the owner confirmed each of these statements, by number. Unconfirmed ones are absent. */
  async confirmations(
    tenant: string,
    statements: readonly SubmittedStatement[],
  ): Promise<Map<string, number>> {
    const wanted = new Map(statements.map(confirmationOf).map((one) => [subjectOf(one), one]));
    const found = await rows.approvals
      .find({ tenant, subject: { $in: [...wanted.keys()] }, state: 'approved' })
      .toArray();
    return new Map(
      found.flatMap(({ subject, record: { record, policy, approvedAt = 0 } }) => {
        const asked = wanted.get(subject);
        return asked?.record.hash === record.hash && asked.policy.id === policy.id
          ? [[record.id, approvedAt] as const]
          : [];
      }),
    );
  },

  /** Runs `upgrade` for each vendor of a store that comes from an earlier format, and then notes that it is done. */
  async whileUpgrading(upgrade: (tenant: string, ledgerSince?: number) => Promise<void>): Promise<void> {
    const { hasOldAccounts, ledgerSince } = (await rows.storeInfo.findOne({ _id: 'store' })) ?? {};
    if (!hasOldAccounts) return;
    for (const tenant of await rows.contracts.distinct('tenant')) await upgrade(tenant, ledgerSince);
    await rows.storeInfo.updateOne({ _id: 'store' }, { $unset: { hasOldAccounts: 1, ledgerSince: 1 } });
  },
  /** Those with a contract. */
  customers: (tenant: string): Promise<string[]> => rows.contracts.distinct('customer', { tenant }),
});

export type LedgerRepository = ReturnType<typeof ledgerRepository>;
