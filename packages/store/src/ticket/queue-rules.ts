/** Queues a job for each rule that a ticket's events trigger, in the transaction that stores the events. */
import { ruleTriggers, type TicketRule } from '@perennial/domain/ticket-rule/rules';
import { runId, runsFor } from '@perennial/domain/ticket-rule/runs';
import type { Collections } from '../core/collections.ts';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import { scheduleJob } from '../job/write.ts';
import type { TicketChange } from './change.ts';

/** How long a process caches which tenants have rules. The others' transactions need no extra read. */
export const ruleCacheMs = 1_000;

const caches = new WeakMap<Collections, { readAt: number; tenants: ReadonlySet<string> }>();

const tenantsWithRules = async (rows: Collections): Promise<ReadonlySet<string>> => {
  const cached = caches.get(rows);
  const readAt = performance.now();
  if (cached && readAt - cached.readAt < ruleCacheMs) return cached.tenants;
  const tenants = new Set(await rows.ticketRules.distinct('tenant', { isOpen: true }));
  caches.set(rows, { readAt, tenants });
  return tenants;
};

export const queueRules = async (
  { rows, now }: StoreContext,
  session: Session,
  changes: readonly TicketChange[],
): Promise<void> => {
  const triggers = changes.filter(
    ({ event, untold }) => !untold && ruleTriggers.some((kind) => kind === event.kind),
  );
  if (triggers.length === 0) return;
  const tenants = await tenantsWithRules(rows);
  for (const [tenant, ofTenant] of Map.groupBy(triggers, ({ record }) => record.tenant)) {
    if (!tenants.has(tenant)) continue;
    const found = await rows.ticketRules
      .find({ tenant, isOpen: true }, { session })
      .sort({ 'ticket-rule.openedAt': 1, _id: 1 })
      .toArray();
    const rules = found.map((row) => row['ticket-rule'] as TicketRule);
    for (const [record, ofTicket] of Map.groupBy(ofTenant, (change) => change.record)) {
      const events = ofTicket.map(({ event }) => event);
      for (const run of runsFor(rules, record, events))
        await scheduleJob(rows, session, 'ticket-rule', { tenant, id: runId(run) }, now());
    }
  }
};
