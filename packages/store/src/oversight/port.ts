import type { Review } from '@perennial/domain/oversight/rules';
import type { ReviewBody } from '@perennial/domain/oversight/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ReportKey } from '../quarterly-report/port.ts';

export interface OversightRepository {
  /** Newest signature of each ticket that was looked at in the period. */
  reviews(scope: Scope, key: ReportKey): Promise<Review[]>;
  /**
   * Signs for a ticket, in the place of whoever did before.
   * @throws DomainError `oversight.involved` for somebody who worked on it
   */
  sign(scope: Scope, customer: string, review: ReviewBody): Promise<Review>;
}
