import type { Scope } from '@perennial/domain/scope/rules';
import { type Reserved, reserveAll } from '../../contracts/entitlement/reserve.ts';
import { batchedWrites } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import { isOutage } from '../../core/outage.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { type Head, type Heads, headId } from '../../platform/audit/heads.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { startLeaseMs } from '../../platform/start/port.ts';
import { type StartJob, startJob, startJobs, startOf } from '../../platform/start/row.ts';
import { entriesOf, streamOf } from './audit-entry.ts';
import { type Plan, planEffects, writeEffects } from './effects.ts';
import type { FlushCache } from './flush-cache.ts';
import type { KnownContracts } from './known-contracts.ts';
import type { OpenOutcome, OpenWrite } from './port.ts';
import { positionAt } from './position.ts';
import { restamp } from './restamp.ts';
import { rowOf, type TicketRow } from './row.ts';
import type { TicketDeps } from './ticket-deps.ts';
import { newEventRowOf } from './write-events.ts';

/** Namespaced, so that a customer's idempotency keys cannot collide with the vendor's. */
export const requestKey = (scope: Scope, key: string): string =>
  `${scope.tenant}/${scope.customer ?? ''}/${key}`;

/** `isSentHere`: this process's relay sends its start. */
type Opening = { scope: Scope; write: OpenWrite; plan: Plan; isSentHere: boolean };

const requestIdOf = ({ scope, write: { request } }: Opening): string | undefined =>
  request && requestKey(scope, request.key);

/** `head`: of its audit stream. */
type Opened = { workflowId: string; row: TicketRow; head: Head | undefined };

type First = { bodyHash: string; no: string };

const answerOf = async (
  { rows }: StoreContext,
  session: Session,
  { scope, write }: Opening,
  first: First,
): Promise<OpenOutcome> => {
  if (first.bodyHash !== write.request?.bodyHash) return { kind: 'conflict' };
  const key = tenantKey(scope.tenant, first.no);
  const row =
    (await rows.tickets.findOne({ _id: key }, { session })) ??
    (await rows.archive.findOne({ _id: key }, { session }));
  if (!row) throw new Error(`a request names ticket ${first.no}, which is not there`);
  return { kind: 'repeated', record: row.record };
};

const startJobOf = ({ write: { record, start }, plan, isSentHere }: Opening, now: number): StartJob => ({
  ...startJob({ id: start.workflowId, tenant: record.tenant, input: start.input, dueAt: now }, plan.trace),
  ...(isSentHere && { dueAt: now + startLeaseMs, leaseId: start.workflowId }),
});

/** Request key, ticket, event, audit and workflow start: all of it or nothing. */
const insertAll = async (
  { rows, now }: StoreContext,
  session: Session,
  openings: Opening[],
  reserved: Entry[],
): Promise<Opened[]> => {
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
  const tickets = writes.map(({ record, start: { workflowId } }) => ({
    workflowId,
    row: rowOf(record, positionAt(now())),
  }));
  await rows.tickets.insertMany(
    tickets.map(({ row }) => row),
    { session },
  );
  const events = writes.map(({ record, event, start }) => newEventRowOf(record, event, start.workflowId));
  await rows.events.insertMany(events, { session });
  await queueDeliveries(
    rows,
    session,
    writes.flatMap(({ deliveries = [] }) => deliveries),
  );
  await startJobs(rows).insertMany(
    openings.map((opening) => startJobOf(opening, now())),
    { session },
  );
  const entries = writes.flatMap(({ record, event, start: { workflowId } }) =>
    entriesOf(record, [event], { workflowId }),
  );
  const heads: Heads = new Map();
  await appendAudit(rows, session, entries, heads);
  await appendAudit(rows, session, reserved);
  return tickets.map((one) => ({ ...one, head: heads.get(headId(streamOf(one.row))) }));
};

type ContractOf = Awaited<ReturnType<KnownContracts>>;

const outcomeOf = ({ refused, granted }: Reserved, { record }: OpenWrite): OpenOutcome => {
  const key = tenantKey(record.tenant, record.no);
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

const isRefused = ({ refused }: Reserved, { write: { record } }: Opening): boolean =>
  refused.has(tenantKey(record.tenant, record.no));

const readRequests = async ({ rows }: StoreContext, session: Session, ids: string[]) =>
  ids.length === 0 ? [] : rows.requests.find({ _id: { $in: ids } }, { session }).toArray();

/** A refused opening stores nothing and does not affect the rest of the transaction. */
const openFresh = async (
  store: StoreContext,
  session: Session,
  fresh: Opening[],
  contractOf: ContractOf,
): Promise<{ reserved: Reserved; opened: Opened[] }> => {
  const reserved = await reserveAll(
    store,
    session,
    fresh.map((opening) => ({ record: opening.write.record, cause: causeOf(opening, store.now()) })),
    contractOf,
  );
  const accepted = fresh.filter((opening) => !isRefused(reserved, opening));
  const opened = accepted.length === 0 ? [] : await insertAll(store, session, accepted, reserved.entries);
  await writeEffects(
    store,
    session,
    accepted.map(({ write: { record, event, start }, plan }) => ({
      workflowId: start.workflowId,
      record,
      events: [event],
      plan,
    })),
  );
  return { reserved, opened };
};

/** Opens several tickets in one transaction. Openings with the same request key share the first ticket. */
const openAll = async (
  store: StoreContext,
  known: KnownContracts,
  openings: Opening[],
  budgetMs?: number,
): Promise<{ answers: OpenOutcome[]; opened: Opened[] }> => {
  const contractOf = await known(openings.map((o) => o.write.record));
  // Callers have just looked for their keys. A repeat that came in between is a duplicate key, and the retry reads it.
  let isAfterCheck = true;
  return store.transact(async (session) => {
    const ids = isAfterCheck ? [] : openings.flatMap((o) => requestIdOf(o) ?? []);
    isAfterCheck = false;
    const found = await readRequests(store, session, ids);
    const stored = new Map<string, First>(found.map((r) => [r._id, r]));
    const storedOf = (opening: Opening): First | undefined => stored.get(requestIdOf(opening) ?? '');
    const firstOf = (opening: Opening): Opening =>
      (opening.write.request && openings.find((o) => requestIdOf(o) === requestIdOf(opening))) ?? opening;
    const fresh = openings.filter((opening) => !storedOf(opening) && firstOf(opening) === opening);
    const { reserved, opened } = await openFresh(store, session, fresh, contractOf);
    // A refused opening inserts no key. It may be the repeat of the one that took the last unit.
    const refusedIds = fresh.filter((o) => isRefused(reserved, o)).flatMap((o) => requestIdOf(o) ?? []);
    for (const row of await readRequests(store, session, refusedIds)) stored.set(row._id, row);
    const answers: OpenOutcome[] = [];
    for (const opening of openings) {
      const [known, { write }] = [storedOf(opening), firstOf(opening)];
      const outcome = outcomeOf(reserved, write);
      if (known) answers.push(await answerOf(store, session, opening, known));
      else answers.push(write === opening.write ? outcome : sameAs(write, opening.write, outcome));
    }
    return { answers, opened };
  }, budgetMs);
};

export const openTicket = (store: StoreContext, deps: TicketDeps, memory: FlushCache) => {
  const open = batchedWrites<Opening, Promise<OpenOutcome>>(async (openings, budgetMs) => {
    const { answers, opened } = await openAll(store, deps.contractOf, openings, budgetMs);
    for (const { workflowId, row, head } of opened)
      if (head) memory.keep(workflowId, { ...head, rev: row.rev });
    // Callers wait for the restamp; the next batch does not.
    const restamped = restamp(
      store,
      opened.map(({ row }) => row),
    );
    return answers.map((answer) => restamped.then(() => answer));
  }, isOutage);
  return async (scope: Scope, write: OpenWrite): Promise<OpenOutcome> => {
    const { record, event, start } = write;
    const plan = await planEffects(store, deps, { workflowId: start.workflowId, record, events: [event] });
    const relay = store.relay?.hasRoom() ? store.relay : undefined;
    const opening = { scope, write, plan, isSentHere: relay !== undefined };
    const outcome = await open(opening);
    if (outcome.kind === 'created') relay?.send(startOf(startJobOf(opening, store.now())));
    return outcome;
  };
};
