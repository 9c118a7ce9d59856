/** An approval as HTTP shows it. */

import { isClosed, reviewOf, waitsFor } from '@perennial/domain/approval/quorum/rules';
import type { ApprovalRecord, Retrospective, Signed } from '@perennial/domain/approval/rules';
import type { AccountChange } from '@perennial/domain/people/account-change';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import { chinaTime } from '@perennial/service-kit/to-response';
import type { Urls } from '../../api-deps.ts';

const when = (at: number | undefined): string | undefined => (at === undefined ? undefined : chinaTime(at));

const reviewView = ({ reviewDueAt, overdueAt, review }: Retrospective) => ({
  reviewDueAt: chinaTime(reviewDueAt),
  overdueAt: when(overdueAt),
  review: review && { ...review, at: chinaTime(review.at) },
});

const changesBefore = ({ by, onBehalfOf, at }: Signed, all: readonly AccountChange[]) => {
  const own = all.filter((change) => change.at <= at && [by.id, onBehalfOf?.id].includes(change.person));
  return own.length === 0 ? undefined : own.map((change) => ({ ...change, at: chinaTime(change.at) }));
};

export const approvalView = (
  record: ApprovalRecord,
  scope: Scope,
  { self }: Urls,
  now: number,
  accountChanges: readonly AccountChange[] = [],
) => {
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
      at: chinaTime(s.at),
      accountChanges: changesBefore(s, accountChanges),
      ...(s.void ? { void: { ...s.void, at: chinaTime(s.void.at) } } : {}),
    })),
    delegations: delegations.map((d) => ({ ...d, since: chinaTime(d.since), until: chinaTime(d.until) })),
    window: window && { from: chinaTime(window.from), to: chinaTime(window.to) },
    breakGlass: breakGlass && {
      ...breakGlass,
      at: chinaTime(breakGlass.at),
      ...reviewView(breakGlass),
    },
    retrospective: retrospective && reviewView(retrospective),
    openedAt: chinaTime(openedAt),
    updatedAt: chinaTime(updatedAt),
    approvedAt: when(approvedAt),
    // What is waited for now: the review, or the signatures.
    deadline:
      review && !review.review
        ? chinaTime(review.reviewDueAt)
        : policy.deadline && chinaTime(openedAt + policy.deadline.afterMs),
    links: { self: `${self}/v1/approvals/${record.no}` },
  };
};
