/**
 * Counts a customer's work and credits by their contracts' periods. It runs when a store of format 6 or older is
 * migrated, and after an amendment has changed the periods. Each step can be repeated.
 */
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { knownContracts } from '../../desk/ticket/known-contracts.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Entry, entryOf } from '../../platform/audit/entry.ts';
import { historyOf } from '../contract/history.ts';
import { contractRepository } from '../contract/repository.ts';
import { creditEntry } from '../credit/audit-entry.ts';
import { isCounted } from '../entitlement/book.ts';
import type { HoldingRow } from '../entitlement/holding-row.ts';
import { refOf } from '../entitlement/settle.ts';
import { recapCredits } from './credits.ts';
import { dated, timesOf } from './date-holdings.ts';
import { type ContractLine, recountOverage, replaceHoldings } from './overage.ts';
import { place } from './place.ts';
import { moved, type Placed, unitId } from './redeal.ts';

type CustomerScope = Scope & { customer: string };

const batchSize = 1_000;

const storeLines = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: CustomerScope,
  contract: Contract,
  all: readonly ContractLine[],
): Promise<Entry[]> => {
  const lines = all.flatMap(({ contract: id, ...line }) => (id === contract.id ? line : []));
  if (lines.length === 0) return [];
  const { tenant, customer } = scope;
  const count = await rows.recalculations.countDocuments(
    { tenant, 'record.contract': contract.id },
    { session },
  );
  const id = `${contract.id}.${count + 1}`;
  const record = { id, contract: contract.id, at: now(), currency: currencyOf(contract), lines };
  await rows.recalculations.insertOne({ _id: `${tenant}/${id}`, tenant, customer, record }, { session });
  const changes = lines.map(({ kind, subject, before, after }) => ({
    path: `/${kind}/${subject}`,
    old: before,
    new: after,
  }));
  return [
    entryOf(scope, {
      type: 'recalculation',
      id,
      customer,
      action: 'recalculation.made',
      at: record.at,
      record,
      changes,
    }),
  ];
};

export const recountCustomer = async (
  store: StoreContext,
  tenant: string,
  customer: string,
): Promise<void> => {
  const { rows, transact, now } = store;
  const scope: CustomerScope = { tenant, customer, actor: systemActor, requestId: 'recalculation' };
  const [repository, contractOf] = [contractRepository(store), knownContracts(store)];
  const contracts = await repository.list(scope);
  const histories = await Promise.all(contracts.map(({ id }) => historyOf(repository, scope, id)));
  const versionOf = async (row: HoldingRow): Promise<Contract> => {
    const contract = (await contractOf([refOf(row)]))(refOf(row));
    if (!contract)
      throw new Error(`Failed to recount ${row._id}: version ${row.version} of ${row.contract} is missing`);
    return contract;
  };
  const noted = (record: unknown): Entry =>
    entryOf(scope, {
      type: 'entitlement',
      id: customer,
      customer,
      action: 'entitlement.recounted',
      at: now(),
      record,
    });
  const own = { tenant, contract: { $in: contracts.map(({ id }) => id) } };

  /** Unlimited work has no counter and can be most of a customer's tickets, so it moves in batches. */
  const dateAndMove = async (session: Session, ids: string[]): Promise<void> => {
    const held = await rows.holdings.find({ _id: { $in: ids } }, { session }).toArray();
    const isUndated = (row: HoldingRow): boolean => !Object.hasOwn(row, 'since');
    const times = await timesOf(rows, session, held.filter(isUndated));
    const changed: HoldingRow[] = [];
    for (const stored of held) {
      const contract = await versionOf(stored);
      const placed = place(
        isUndated(stored) ? dated(stored, contract, times.get(stored._id)) : stored,
        contract,
        histories,
      );
      const row = isCounted(placed.use) || placed.use.key === unitId(stored) ? placed.row : moved(placed);
      if (row !== stored) changed.push(row);
    }
    await replaceHoldings(rows, session, changed);
    if (changed.length > 0) await appendAudit(rows, session, [noted(changed)]);
  };
  const ids = await rows.holdings
    .find(own, { projection: { _id: 1 } })
    .map(({ _id }) => _id)
    .toArray();
  for (let i = 0; i < ids.length; i += batchSize)
    await transact((session) => dateAndMove(session, ids.slice(i, i + batchSize)));

  await transact(async (session) => {
    const placed: Placed[] = [];
    for await (const row of rows.holdings.find(own, { session })) {
      const one = place(row, await versionOf(row), histories);
      if (isCounted(one.use)) placed.push(one);
    }
    const overage = await recountOverage(rows, session, scope, placed);
    const entries = overage ? [noted(overage)] : [];
    for (const contract of contracts) {
      const { lines, written, isChanged } = await recapCredits(
        store,
        session,
        { tenant, contract: contract.id },
        contractOf,
      );
      const entry = noted(lines);
      const by = { at: entry.at, actor: entry.actor, cause: entry.cause };
      if (isChanged) entries.push(entry, ...written.map(({ old, row }) => creditEntry(old, row, by)));
      entries.push(...(await storeLines(store, session, scope, contract, [...(overage ?? []), ...lines])));
    }
    await appendAudit(rows, session, entries);
  });
};

export const recountAll = async (store: StoreContext): Promise<void> => {
  const customers = await store.rows.contracts
    .aggregate<{ _id: { tenant: string; customer: string } }>([
      { $group: { _id: { tenant: '$tenant', customer: '$customer' } } },
    ])
    .toArray();
  for (const { _id } of customers) await recountCustomer(store, _id.tenant, _id.customer);
};
