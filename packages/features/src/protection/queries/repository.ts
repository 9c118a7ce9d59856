/** Opens and ends drills and security reviews, with their workflow starts and the contract's units. */

import type { Job } from '@perennial/domain/background/rules';
import { reviewWork, ticketWork } from '@perennial/domain/entitlement/service-of';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { leaseRows } from '@perennial/store/core/queue';
import type { Session } from '@perennial/store/core/transaction';
import type { Meter } from '@perennial/store/entitlement/meter';
import type { ProtectionJobKind } from '@perennial/store/protection/row';
import type { Drill } from '../../drill/records.ts';
import type { SecurityReview } from '../../security-review/records.ts';
import type { RecordRepositories } from '../../store.ts';
import type { ProtectionRepository } from './port.ts';

const work = ticketWork('request', 'drill');

/** Scheduled work is never refused, so it reserves nothing and draws when it ends. */
const isScheduled = ({ actor }: Scope): boolean => actor.kind === 'system';

const idOf = (kind: ProtectionJobKind, { tenant, id }: Job): string => `${kind}/${tenant}/${id}`;

export const protectionRepository = (
  { rows: { protectionJobs: jobs, counters }, transact, now }: StoreContext,
  { drills, securityReviews }: RecordRepositories,
  meter: Meter,
): ProtectionRepository => {
  const queue = async (
    session: Session,
    kind: ProtectionJobKind,
    { tenant, no }: { tenant: string; no: string },
  ) => {
    await jobs.insertOne(
      { _id: idOf(kind, { tenant, id: no }), tenant, kind, no, state: 'queued', dueAt: now() },
      { session },
    );
  };
  /** Two requests for one site conflict on this row, so that the second one finds the record of the first. */
  const lock = async (session: Session, { tenant, site }: Drill | SecurityReview) => {
    const _id = `${tenant}/protection/${site}/opened`;
    await counters.updateOne({ _id }, { $inc: { value: 1 } }, { session, upsert: true });
  };
  return {
    openDrill: (scope, draft) =>
      drills.create(scope, draft, 'requested', async (session, drill) => {
        await lock(session, drill);
        if (!isScheduled(scope)) await meter.reserve(session, scope, drill, work, [drill.customer]);
        await queue(session, 'drill', drill);
      }),
    endDrill: (scope, no, edit) =>
      drills.update(scope, no, edit, (session, drill) => {
        const customers = [drill.customer];
        const served = drill.state === 'passed' || drill.state === 'failed' ? customers : [];
        return meter.settle(session, { ...drill, deliveredAt: drill.endedAt }, work, { customers, served });
      }),
    openReview: (scope, draft) =>
      securityReviews.create(scope, draft, 'opened', async (session, review) => {
        await lock(session, review);
        if (!isScheduled(scope))
          await meter.reserve(session, scope, { ...review, metered: true }, reviewWork, [review.customer]);
        await queue(session, 'security-review', review);
      }),
    endReview: (scope, no, edit) =>
      securityReviews.update(scope, no, edit, (session, review) => {
        const customers = [review.customer];
        const served = review.state === 'incomplete' ? [] : customers;
        return meter.settle(session, { ...review, metered: true }, reviewWork, { customers, served });
      }),
    lease: async (kind, at, leaseMs, limit) =>
      (await leaseRows(jobs, transact, at, leaseMs, limit, { kind })).map(({ tenant, no }) => ({
        tenant,
        id: no,
      })),
    wakeAt: (kind, job, dueAt) =>
      transact(
        async (session) =>
          void (await jobs.updateOne({ _id: idOf(kind, job) }, { $set: { dueAt } }, { session })),
      ),
    settle: (kind, job) =>
      transact(async (session) => void (await jobs.deleteOne({ _id: idOf(kind, job) }, { session }))),
  };
};
