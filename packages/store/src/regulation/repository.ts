import { regulationWork } from '@perennial/domain/entitlement/service-of';
import type { Regulation } from '@perennial/domain/regulation/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { appendAudit } from '../audit/append.ts';
import { type Cause, entryOf } from '../audit/entry.ts';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import type { Meter } from '../entitlement/meter.ts';
import { holdingsOfRun } from '../entitlement/meter.ts';
import type { RegulationRepository } from './port.ts';
import type { RegulationRow } from './row.ts';

const keyOf = (tenant: string, id: string): string => `${tenant}/${id}`;

const rowOf = (regulation: Regulation): Omit<RegulationRow, '_id'> => ({
  tenant: regulation.tenant,
  isOpen: regulation.completedAt === undefined,
  regulation,
});

export const regulationRepository = (
  { rows, transact, now }: StoreContext,
  meter: Meter,
): RegulationRepository => {
  const { regulations } = rows;
  const save = async (
    session: Session,
    cause: Cause,
    regulation: Regulation,
    action: string,
    reason?: string,
  ): Promise<Regulation> => {
    const { tenant, id, rev } = regulation;
    const _id = keyOf(tenant, id);
    if (rev === 1) await regulations.insertOne({ _id, ...rowOf(regulation) }, { session });
    else await regulations.replaceOne({ _id }, rowOf(regulation), { session });
    const noted = { type: 'regulation', id, action, at: now(), rev, reason, record: regulation };
    await appendAudit(rows, session, [entryOf(cause, noted)]);
    return regulation;
  };
  const concerns = (customer: string | undefined, { changes }: Regulation): boolean =>
    customer === undefined || changes.some((one) => one.customer === customer);
  return {
    draw: (scope, { id, openedAt }, customers) =>
      transact(async (session) => {
        const { tenant } = scope;
        if (await regulations.findOne({ _id: keyOf(tenant, id) }, { session })) return;
        const run = { tenant, no: `regulation/${id}`, openedAt, metered: true } as const;
        // An earlier attempt may have drawn and then failed before the regulation was stored.
        const drawn = await rows.holdings.distinct('customer', holdingsOfRun(run), { session });
        const rest = customers.filter((customer) => !drawn.includes(customer));
        if ((await meter.reserve(session, scope, run, regulationWork, rest)) === 0) return;
        await meter.settle(session, run, regulationWork, { customers: rest, served: rest });
        const noted = { type: 'regulation', id, action: 'regulation.counted', at: now(), record: run };
        await appendAudit(rows, session, [entryOf(scope, noted)]);
      }),
    add: (scope, given) =>
      transact(async (session) => {
        const known = await regulations.findOne({ _id: keyOf(scope.tenant, given.id) }, { session });
        if (known) return known.regulation;
        return save(session, scope, { ...given, tenant: scope.tenant, rev: 1 }, 'regulation.added');
      }),
    async get({ tenant, customer }, id) {
      const row = await regulations.findOne({ _id: keyOf(tenant, id) });
      return row && concerns(customer, row.regulation) ? row.regulation : undefined;
    },
    async list({ tenant, customer }) {
      const found = await regulations.find({ tenant }).sort({ _id: 1 }).toArray();
      return found
        .map(({ regulation }) => regulation)
        .filter((regulation) => concerns(customer, regulation))
        .toSorted((a, b) => a.effectiveOn.localeCompare(b.effectiveOn));
    },
    documentDone: (scope, { regulation: id, document }, { at, note }) =>
      transact(async (session) => {
        const old = (await regulations.findOne({ _id: keyOf(scope.tenant, id) }, { session }))?.regulation;
        const found = old?.documents.find((one) => one.id === document);
        if (!old || !found || !concerns(scope.customer, old)) return undefined;
        if (found.done) return old;
        const done = { at, by: scope.actor.id, note };
        const documents = old.documents.map((one) => (one === found ? { ...one, done } : one));
        const next = { ...old, documents, rev: old.rev + 1 };
        return save(session, scope, next, 'regulation.document-done', note);
      }),
    async open() {
      const found = await regulations.find({ isOpen: true }).sort({ _id: 1 }).toArray();
      return found.map(({ regulation }) => regulation);
    },
    note: (of, what, letters) =>
      transact(async (session) => {
        const { tenant, id } = of;
        const old = (await regulations.findOne({ _id: keyOf(tenant, id) }, { session }))?.regulation;
        if (old?.rev !== of.rev) return;
        await queueDeliveries(rows, session, letters);
        const action = what.completedAt === undefined ? 'regulation.warned' : 'regulation.completed';
        const cause = { tenant, actor: systemActor, requestId: id };
        await save(session, cause, { ...old, ...what, rev: old.rev + 1 }, action);
      }),
  };
};
