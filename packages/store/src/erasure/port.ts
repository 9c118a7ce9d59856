/** Erasures of persons: who asked and confirmed, how far each has come, one page at a time. */

import type {
  EarlierChange,
  Erasure,
  Obstacle,
  ReviewItem,
  ReviewState,
} from '@perennial/domain/erasure/rules';
import type { Person } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';

/** A leased erasure. `place` is where its next page begins; a page whose place has moved on is somebody else's. */
export type ErasureJob = {
  tenant: string;
  person: string;
  place: Place;
  attempts: number;
};

/** `round`: from 1; one more whenever work that was open has been archived since. `after`: the last row looked at. */
export type Place = { round: number; step: string; after?: string };

export interface ErasureRepository {
  /**
   * `id` is a person's, a contact's in their customer's list of people, or the number of a ticket for its requester.
   * `ask`, `confirm` and `cancel` take the same. @throws DomainError `notFound`
   */
  person(scope: Scope, id: string): Promise<Person>;
  /** @throws DomainError `erasure.conflict` where one is under way or done, `erasure.handOver` naming each obstacle. */
  ask(scope: Scope, person: string, reason: string): Promise<Erasure>;
  /**
   * From here on it is carried out.
   * @throws DomainError `erasure.conflict` where none waits or the same person asked, `erasure.handOver`.
   */
  confirm(scope: Scope, person: string, reason?: string): Promise<Erasure>;
  /** @throws DomainError `erasure.conflict` where none waits to be confirmed. */
  cancel(scope: Scope, person: string, reason: string): Promise<Erasure>;
  get(scope: Pick<Scope, 'tenant'>, person: string): Promise<Erasure | undefined>;
  list(scope: Pick<Scope, 'tenant'>): Promise<Erasure[]>;
  /** The review list, in order of record. */
  items(
    scope: Pick<Scope, 'tenant'>,
    person: string,
    query: { state?: ReviewState; limit: number; cursor?: string },
  ): Promise<Page<ReviewItem>>;
  /** Ticks or keeps items by id, and starts another sweep. Items that it does not name stay open. */
  review(
    scope: Scope,
    person: string,
    decisions: { erase: string[]; keep: string[]; reason: string },
  ): Promise<Erasure>;
  /** A page may be empty and still have a `nextCursor`. */
  earlierChanges(scope: Pick<Scope, 'tenant'>, cursor?: string): Promise<Page<EarlierChange>>;
  /** Whether any erasure of the tenant has finished. */
  anyDone(tenant: string): Promise<boolean>;
  /** Whether the address was only a person's whose erasure is unfinished, so that open work may still have it. */
  isErasedAddress(tenant: string, address: string): Promise<boolean>;
  /** Sweeps again for every erasure that still knows its names. For records that come back from a workflow's history. */
  sweepUnfinished(scope: Scope): Promise<void>;
  obstacles(scope: Scope, person: string): Promise<Obstacle[]>;
  /** Undefined unless the erasure is confirmed and unfinished. `dueAt` is when it should go on at the latest. */
  pending(tenant: string, person: string): Promise<(ErasureJob & { dueAt: number }) | undefined>;
  /**
   * One page, in one transaction with its audit event and the place that comes next: whoever dies before has done
   * nothing, whoever dies after goes on behind it. Undefined when there is nothing more to do for now.
   */
  page(job: ErasureJob, leaseMs: number): Promise<ErasureJob | undefined>;
  failed(job: ErasureJob, error: string, retryAt: number): Promise<void>;
}
