/** Opens and ends a security review, with its job and the contract's unit. */
import { reviewWork } from '@perennial/domain/contracts/entitlement/service-of';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Meter } from '@perennial/store/contracts/entitlement/meter';
import type { StoreContext } from '@perennial/store/core/context';
import { scheduleJob } from '@perennial/store/platform/job/write';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { isScheduled, lockSite } from '../../protection/queries/opening.ts';
import type { SecurityReview } from '../records.ts';

export interface ReviewRuns {
  /** Returns the site's running review if it has one. @throws EntitlementsRefused */
  open(scope: Scope, draft: Omit<SecurityReview, 'tenant' | 'rev' | 'no'>): Promise<SecurityReview>;
  /** Stores what the checks found. A review that could list the accounts draws its unit. */
  end(
    scope: Scope,
    no: string,
    edit: (old: SecurityReview) => Edit<SecurityReview> | undefined,
  ): Promise<SecurityReview | undefined>;
}

export const reviewRuns = (
  { rows, now }: StoreContext,
  securityReviews: RecordRepository<SecurityReview>,
  meter: Meter,
): ReviewRuns => ({
  open: (scope, draft) =>
    securityReviews.create(scope, draft, 'opened', async (session, review) => {
      await lockSite(rows, session, review);
      if (!isScheduled(scope))
        await meter.reserve(session, scope, { ...review, metered: true }, reviewWork, [review.customer]);
      await scheduleJob(rows, session, 'security-review', { tenant: review.tenant, id: review.no }, now());
    }),
  end: (scope, no, edit) =>
    securityReviews.update(scope, no, edit, (session, review) => {
      const customers = [review.customer];
      const served = review.state === 'incomplete' ? [] : customers;
      return meter.settle(session, { ...review, metered: true }, reviewWork, { customers, served });
    }),
});
