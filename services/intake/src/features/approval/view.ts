/** An approval as HTTP shows it. */
import { isClosed, reviewOf, waitsFor } from '@perennial/domain/approval/quorum/rules';
import type { ApprovalRecord, Retrospective } from '@perennial/domain/approval/rules';
import { isoIn } from '@perennial/domain/calendar/iso';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import type { Urls } from '../../deps.ts';

/** Where the vendor is at home; instants carry their offset. */
export const iso = isoIn('Asia/Shanghai');

const when = (at: number | undefined): string | undefined => (at === undefined ? undefined : iso(at));

const reviewView = ({ reviewDueAt, overdueAt, review }: Retrospective) => ({
  reviewDueAt: iso(reviewDueAt),
  overdueAt: when(overdueAt),
  review: review && { ...review, at: iso(review.at) },
});

export const approvalView = (record: ApprovalRecord, scope: Scope, { self }: Urls, now: number) => {
  const {
    openedAt,
    policy,
    window,
    breakGlass,
    retrospective,
    signatures,
    delegations,
    workflow: _,
    ...rest
  } = record;
  const review = reviewOf(record);
  const { updatedAt, lastRemindedAt, escalatedAt, approvedAt, ...shown } = rest;
  return {
    ...shown,
    closed: isClosed(record),
    waitsForMe: waitsFor(record, scope.actor.id, rolesOf(scope.actor), now),
    policy,
    signatures: signatures.map((s) => ({
      ...s,
      at: iso(s.at),
      ...(s.void ? { void: { ...s.void, at: iso(s.void.at) } } : {}),
    })),
    delegations: delegations.map((d) => ({ ...d, since: iso(d.since), until: iso(d.until) })),
    window: window && { from: iso(window.from), to: iso(window.to) },
    breakGlass: breakGlass && {
      ...breakGlass,
      at: iso(breakGlass.at),
      ...reviewView(breakGlass),
    },
    retrospective: retrospective && reviewView(retrospective),
    openedAt: iso(openedAt),
    updatedAt: iso(updatedAt),
    approvedAt: when(approvedAt),
    // What is waited for now: the review, or the signatures.
    deadline:
      review && !review.review
        ? iso(review.reviewDueAt)
        : policy.deadline && iso(openedAt + policy.deadline.afterMs),
    links: { self: `${self}/v1/approvals/${record.no}` },
  };
};
