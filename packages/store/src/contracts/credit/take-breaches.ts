/** Breaches and their withdrawals become credits in the transaction of the flush that writes them. */

import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import type { TicketFlush } from '../../desk/ticket/port.ts';
import { withDuplicates } from '../../desk/ticket/readers.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { creditEntry } from './audit-entry.ts';
import { afterChange, breachChanges, speaksOfBreaches, voidsTicket } from './facts.ts';
import { recompute, type Year } from './recompute.ts';
import { breachRow } from './row.ts';
import type { BreachRow } from './stored.ts';

/** A flush with those of its events that were not written before. `isVoid` withdraws all of the ticket's breaches. */
export type News = { flush: TicketFlush; missing: TicketFlush['events']; isVoid?: true };

/** Withdraws the breaches of these tickets, in the name of that run. */
export const voiding = async (
  { rows }: StoreContext,
  tenant: string,
  numbers: Iterable<string>,
  runId: string,
): Promise<News[]> => {
  const filter = { _id: { $in: [...numbers].map((no) => tenantKey(tenant, no)) } };
  const found = [
    ...(await rows.tickets.find(filter).toArray()),
    ...(await rows.archive.find(filter).toArray()),
  ];
  return found.map(({ _id, record }) => ({
    flush: { workflowId: `ticket/${_id}`, runId, record, events: [], archive: false },
    missing: [],
    isVoid: true,
  }));
};

/** A ticket that becomes void takes its duplicates along. */
const withVoided = async (store: StoreContext, news: News[]): Promise<News[]> => {
  const all: News[] = [];
  for (const one of news) {
    const { record, runId } = one.flush;
    if (!voidsTicket(record, one.missing)) all.push(one);
    else {
      const duplicates = await withDuplicates(store.rows, record.tenant, record.mergedFrom ?? []);
      all.push({ ...one, isVoid: true }, ...(await voiding(store, record.tenant, duplicates, runId)));
    }
  }
  return all;
};

/**
 * Flushes that may change a credit. Of a contract without credit clauses there are none, unless an earlier version of
 * it had some: a breach it granted a credit for may be withdrawn later.
 */
const relevant = async (news: News[], contractOf: KnownContracts) => {
  const speaking = news.filter(
    ({ flush, missing, isVoid }) => isVoid || speaksOfBreaches(flush.record, missing),
  );
  if (speaking.length === 0) return [];
  const known = await contractOf(speaking.map(({ flush }) => flush.record));
  return speaking.flatMap((one) => {
    const contract = known(one.flush.record);
    return contract && (contract.credits || contract.version > 1) ? [{ ...one, contract }] : [];
  });
};

type Changed = { row: BreachRow; known: boolean };

const writeBreaches = async ({ rows }: StoreContext, session: Session, changed: Changed[]): Promise<void> => {
  await rows.breaches.bulkWrite(
    changed.map(({ row, known }) =>
      known
        ? { replaceOne: { filter: { _id: row._id }, replacement: row } }
        : { insertOne: { document: row } },
    ),
    { session },
  );
};

const yearKey = ({ tenant, contract, year }: Year): string => `${tenant}/${contract}/${year}`;

export const takeBreaches = async (
  store: StoreContext,
  session: Session,
  news: News[],
  contractOf: KnownContracts,
): Promise<Entry[]> => {
  const work = await relevant(await withVoided(store, news), contractOf);
  const years = new Map<string, { of: Year; changed: Changed[]; flush: TicketFlush }>();
  for (const { flush, missing, contract, isVoid } of work) {
    const { record, workflowId } = flush;
    const { tenant, no: ticket } = record;
    const before = await store.rows.breaches.find({ tenant, ticket }, { session }).toArray();
    const rowOf = breachRow(record, contract);
    const changes = breachChanges(record, missing, workflowId);
    if (isVoid) changes.push({ kind: 'voided', at: missing.at(-1)?.notedAt ?? store.now() });
    const after = changes
      .filter((change) => change.kind !== 'breached' || contract.credits)
      .reduce((rows, change) => afterChange(rows, change, rowOf), before);
    for (const row of after.filter((r) => !before.includes(r))) {
      const of = { tenant, contract: row.contract, year: row.year };
      const year = years.get(yearKey(of)) ?? { of, changed: [], flush };
      year.changed.push({ row, known: before.some((b) => b._id === row._id) });
      years.set(yearKey(of), year);
    }
  }
  const entries: Entry[] = [];
  for (const { of, changed, flush } of years.values()) {
    const breaches = changed.map((c) => c.row);
    const written = await recompute(store, session, of, contractOf, { breaches });
    await writeBreaches(store, session, changed);
    const { workflowId, runId } = flush;
    const by = {
      at: new Date(store.now()).toISOString(),
      actor: { id: systemActor.id, kind: systemActor.kind },
      cause: { workflowId, runId },
    };
    entries.push(...written.map(({ old, row }) => creditEntry(old, row, by)));
  }
  return entries;
};
