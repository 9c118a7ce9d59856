import type { Scope } from '@perennial/domain/scope/rules';
import { type Traced, traced } from '@perennial/domain/trace/context';
import { appendAudit } from '../audit/append.ts';
import type { Entry } from '../audit/entry.ts';
import { queueEvidence } from '../collector/queue.ts';
import { batchedWrites } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { requestKeyExpiry } from '../core/expiry.ts';
import { isOutage } from '../core/outage.ts';
import type { Session } from '../core/transaction.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import { type Reserved, reserveAll } from '../entitlement/reserve.ts';
import { followTickets } from '../paging/follow-tickets.ts';
import type { OpenOutcome, OpenWrite } from '../ports.ts';
import { queueTickets } from '../search/queue.ts';
import { entriesOf } from './audit-entry.ts';
import type { KnownContracts } from './known-contracts.ts';
import { positionAt } from './position.ts';
import { queueRules } from './queue-rules.ts';
import { restamp } from './restamp.ts';
import { rowOf, type TicketRow, ticketKey } from './row.ts';
import { eventRowOf, noticeRowOf } from './write-events.ts';

/** Namespaced, so that a customer's idempotency keys cannot collide with the vendor's. */
export const requestKey = (scope: Scope, key: string): string =>
  `${scope.tenant}/${scope.customer ?? ''}/${key}`;

type Opening = { scope: Scope; write: OpenWrite; trace: Traced };

const requestIdOf = ({ scope, write: { request } }: Opening): string | undefined =>
  request && requestKey(scope, request.key);

type First = { bodyHash: string; no: string };

const answerOf = async (
  { rows }: StoreContext,
  session: Session,
  { scope, write }: Opening,
  first: First,
): Promise<OpenOutcome> => {
  if (first.bodyHash !== write.request?.bodyHash) return { kind: 'conflict' };
  const key = ticketKey(scope.tenant, first.no);
  const row =
    (await rows.tickets.findOne({ _id: key }, { session })) ??
    (await rows.archive.findOne({ _id: key }, { session }));
  if (!row) throw new Error(`a request names ticket ${first.no}, which is not there`);
  return { kind: 'repeated', record: row.record };
};

/** Request key, ticket, event, audit, notice and workflow start: all of it or nothing. */
const insertAll = async (
  { rows, now }: StoreContext,
  session: Session,
  openings: Opening[],
  reserved: Entry[],
): Promise<TicketRow[]> => {
  const writes = openings.map((o) => o.write);
  const requests = openings.flatMap((opening) => {
    const _id = requestIdOf(opening);
    const { record, request } = opening.write;
    return _id === undefined || !request
      ? []
      : [
          {
            _id,
            bodyHash: request.bodyHash,
            no: record.no,
            createdAt: now(),
            expiresAt: requestKeyExpiry(now()),
          },
        ];
  });
  if (requests.length > 0) await rows.requests.insertMany(requests, { session });
  const tickets = writes.map(({ record }) => rowOf(record, positionAt(now())));
  await rows.tickets.insertMany(tickets, { session });
  const events = writes.map(({ record, event, start }) => eventRowOf(record, event, start.workflowId));
  await rows.events.insertMany(events, { session });
  await queueTickets(rows, session, events);
  const notices = openings.map(({ write: { record, event, start }, trace }) => ({
    ...noticeRowOf(record, event, start.workflowId, now()),
    ...trace,
  }));
  await rows.notices.insertMany(notices, { session });
  await queueDeliveries(
    rows,
    session,
    writes.flatMap(({ deliveries = [] }) => deliveries),
  );
  const starts = openings.map(({ write: { record, start }, trace }) => ({
    _id: start.workflowId,
    tenant: record.tenant,
    input: start.input,
    ...trace,
    state: 'queued' as const,
    dueAt: now(),
    attempts: 0,
    createdAt: now(),
  }));
  await rows.starts.insertMany(starts, { session });
  const entries = writes.flatMap(({ record, event, start: { workflowId } }) =>
    entriesOf(record, [event], { workflowId }),
  );
  await appendAudit(rows, session, [...entries, ...reserved]);
  return tickets;
};

type ContractOf = Awaited<ReturnType<KnownContracts>>;

const outcomeOf = ({ refused, granted }: Reserved, { record }: OpenWrite): OpenOutcome => {
  const key = ticketKey(record.tenant, record.no);
  const refusal = refused.get(key);
  if (refusal) return { kind: 'refused', ...refusal };
  const entitlement = granted.get(key);
  return { kind: 'created', record, ...(entitlement ? { entitlement } : {}) };
};

/** A duplicate request in the same transaction gets the first one's outcome. */
const sameAs = (first: OpenWrite, second: OpenWrite, outcome: OpenOutcome): OpenOutcome => {
  if (first.request?.bodyHash !== second.request?.bodyHash) return { kind: 'conflict' };
  return outcome.kind === 'created' ? { kind: 'repeated', record: outcome.record } : outcome;
};

const causeOf = ({ scope: { actor, requestId }, write }: Opening, now: number) => ({
  at: new Date(now).toISOString(),
  actor: { id: actor.id, kind: actor.kind },
  cause: { workflowId: write.start.workflowId, requestId },
});

/** A refused opening stores nothing and does not affect the rest of the transaction. */
const openFresh = async (
  store: StoreContext,
  session: Session,
  fresh: Opening[],
  contractOf: ContractOf,
): Promise<{ reserved: Reserved; opened: TicketRow[] }> => {
  const reserved = await reserveAll(
    store,
    session,
    fresh.map((opening) => ({ record: opening.write.record, cause: causeOf(opening, store.now()) })),
    contractOf,
  );
  const accepted = fresh.filter(
    ({ write: { record } }) => !reserved.refused.has(ticketKey(record.tenant, record.no)),
  );
  const opened = accepted.length === 0 ? [] : await insertAll(store, session, accepted, reserved.entries);
  const writes = accepted.map(({ write }) => write);
  await followTickets(store, session, writes);
  await queueRules(store, session, writes);
  await queueEvidence(store, session, writes);
  return { reserved, opened };
};

/** Opens several tickets in one transaction. Openings with the same request key share the first ticket. */
const openAll = async (
  store: StoreContext,
  known: KnownContracts,
  openings: Opening[],
  budgetMs?: number,
): Promise<{ answers: OpenOutcome[]; opened: TicketRow[] }> => {
  const contractOf = await known(openings.map((o) => o.write.record));
  return store.transact(async (session) => {
    const ids = openings.flatMap((o) => requestIdOf(o) ?? []);
    const found =
      ids.length === 0 ? [] : await store.rows.requests.find({ _id: { $in: ids } }, { session }).toArray();
    const stored = new Map<string, First>(found.map((r) => [r._id, r]));
    const fresh: Opening[] = [];
    const mine = new Map<string, OpenWrite>();
    const outcomes = openings.map((opening): ((reserved: Reserved) => Promise<OpenOutcome>) => {
      const { write } = opening;
      const id = requestIdOf(opening);
      const first = id === undefined ? undefined : stored.get(id);
      if (first) return () => answerOf(store, session, opening, first);
      const before = id === undefined ? undefined : mine.get(id);
      if (before) return async (reserved) => sameAs(before, write, outcomeOf(reserved, before));
      if (id !== undefined) mine.set(id, write);
      fresh.push(opening);
      return async (reserved) => outcomeOf(reserved, write);
    });
    const { reserved, opened } = await openFresh(store, session, fresh, contractOf);
    const answers: OpenOutcome[] = [];
    for (const answer of outcomes) answers.push(await answer(reserved));
    return { answers, opened };
  }, budgetMs);
};

export const openTicket = (store: StoreContext, { contractOf }: { contractOf: KnownContracts }) => {
  const open = batchedWrites<Opening, Promise<OpenOutcome>>(async (openings, budgetMs) => {
    const { answers, opened } = await openAll(store, contractOf, openings, budgetMs);
    // Callers wait for the restamp; the next batch does not.
    const restamped = restamp(store, opened);
    return answers.map((answer) => restamped.then(() => answer));
  }, isOutage);
  return async (scope: Scope, write: OpenWrite): Promise<OpenOutcome> =>
    open({ scope, write, trace: traced() });
};
