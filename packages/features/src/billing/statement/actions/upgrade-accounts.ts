/** The accounts' part of the step to store format 11. It can be repeated, and run by several processes at once. */
import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import { inParallel } from '@perennial/service-kit/in-parallel';
import type { Store } from '../../../store.ts';
import { ledgerOf } from '../queries/ledger.ts';
import type { CustomerScope } from '../queries/ledgers.ts';
import { sourcesOf } from '../queries/sources.ts';
import { appended } from '../rules/postings.ts';
import { takeOver } from '../rules/take-over.ts';

/** A payment without an allocation belonged to its contract alone, and stays there. */
const allocateWhole = async (store: Store, scope: CustomerScope): Promise<void> => {
  for (const { no, allocation } of (await store.payments.list(scope)).items)
    if (!allocation)
      await store.payments.update(scope, no, (old) =>
        old.allocation
          ? undefined
          : {
              record: { ...old, allocation: [{ contract: old.contract, amount: old.amount }] },
              action: 'allocated',
            },
      );
};

/** Gives a ledger to a customer with contracts from before `ledgerSince`. */
const startLedger = async (store: Store, scope: CustomerScope, ledgerSince: number, now: number) => {
  if ((await store.ledgers.entries(scope)).length > 0) return;
  let entries: LedgerEntry[] = [];
  for (const one of (await sourcesOf(store, scope, now)).filter(({ enteredAt }) => enteredAt < ledgerSince)) {
    const { items } = await store.statements.list(scope, { contract: one.contract.id });
    entries = takeOver(entries, one, items, now);
  }
  if (entries.length > 0) await store.ledgers.append(scope, entries);
};

/** Posts where this format divides a payment or rounds a tax in another way, so that the receivables list it. */
const postDifferences = async (store: Store, scope: CustomerScope, now: number): Promise<void> => {
  const { entries, stored } = await ledgerOf(store, scope, scope.customer, now);
  const known = entries.slice(0, stored);
  const changed = entries
    .slice(stored)
    .filter(({ kind, about, corrects }) =>
      kind === 'payment' ? known.some((one) => one.about === about) : kind === 'tax' && corrects,
    );
  const added = appended(known, changed, { knownAt: now, origin: 'upgrade' }).slice(stored);
  if (added.length > 0) await store.ledgers.append(scope, added);
};

export const upgradeAccounts = (store: Store, now: () => number): Promise<void> =>
  store.ledgers.whileUpgrading(async (tenant, ledgerSince) => {
    await inParallel(await store.ledgers.customers(tenant), 4, async (customer) => {
      const scope = { ...vendorOf({ tenant, requestId: 'format-11' }), customer };
      await allocateWhole(store, scope);
      if (ledgerSince !== undefined) await startLedger(store, scope, ledgerSince, now());
      await postDifferences(store, scope, now());
    });
  });
