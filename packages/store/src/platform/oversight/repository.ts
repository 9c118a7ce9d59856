import { DomainError } from '@perennial/domain/errors';
import type { Review } from '@perennial/domain/platform/oversight/rules';
import type { ReviewBody } from '@perennial/domain/platform/oversight/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { ReportKey } from '../../contracts/quarterly-report/port.ts';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import type { OversightRow } from './row.ts';

export const oversightRepository = ({ rows, transact, now }: StoreContext) => ({
  /** Newest signature of each ticket that was looked at in the period. */
  async reviews({ tenant }: Scope, { contract, period }: ReportKey): Promise<Review[]> {
    const found = await rows.oversightReviews
      .find({ tenant, report: `${contract}/${period}` })
      .sort({ _id: 1 })
      .toArray();
    return found.map(({ review }) => review);
  },
  /**
   * Signs for a ticket, in the place of whoever did before.
   * @throws DomainError `oversight.involved` for somebody who worked on it
   */
  sign: (
    scope: Scope,
    customer: string,
    { contract, period, ticket, verdict, note }: ReviewBody,
  ): Promise<Review> =>
    transact(async (session) => {
      const { tenant, actor } = scope;
      // Whoever has left a trace in the ticket has worked on it, whatever it was.
      const events = await rows.events.find({ tenant, no: ticket }, { session }).toArray();
      if (events.some(({ event }) => event.actor.id === actor.id))
        throw new DomainError('oversight.involved', msg('oversight.involved', { ticket }));
      const report = `${contract}/${period}`;
      const _id = `${tenant}/${report}/${ticket}`;
      const review: Review = { ticket, verdict, by: actor.id, at: now() };
      const row: OversightRow = { _id, tenant, report, review, note };
      const known = await rows.oversightReviews.findOne({ _id }, { session });
      if (known) await rows.oversightReviews.replaceOne({ _id }, row, { session });
      else await rows.oversightReviews.insertOne(row, { session });
      const noted = {
        type: 'oversight',
        id: `${contract}.${period}.${ticket}`,
        customer,
        action: 'oversight.signed',
        at: review.at,
        record: review,
        reason: note,
        changes: [{ path: '/verdict', old: known?.review.verdict ?? null, new: verdict }],
      };
      await appendAudit(rows, session, [entryOf(scope, noted)]);
      return review;
    }),
});

export type OversightRepository = ReturnType<typeof oversightRepository>;
