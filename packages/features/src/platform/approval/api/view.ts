/** An approval as HTTP shows it. */

import { isClosed, reviewOf, waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import type { AccountChange } from '@perennial/domain/platform/people/account-change';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import type { ViewOf } from '@perennial/service-kit/response';
import type { Urls } from '../../../api-deps.ts';
import type { approvalSchema } from './responses.ts';

const changesBefore = ({ by, onBehalfOf, at }: Signed, all: readonly AccountChange[]) => {
  const own = all.filter((change) => change.at <= at && [by.id, onBehalfOf?.id].includes(change.person));
  return own.length === 0 ? undefined : own;
};

export const approvalView = (
  record: ApprovalRecord,
  scope: Scope,
  { self }: Urls,
  now: number,
  accountChanges: readonly AccountChange[] = [],
): ViewOf<typeof approvalSchema> => {
  const { openedAt, policy, signatures } = record;
  const review = reviewOf(record);
  return {
    ...record,
    closed: isClosed(record),
    waitsForMe: waitsFor(record, scope.actor.id, rolesOf(scope.actor), now),
    signatures: signatures.map((one) => ({ ...one, accountChanges: changesBefore(one, accountChanges) })),
    // What is waited for now: the review, or the signatures.
    deadline:
      review && !review.review ? review.reviewDueAt : policy.deadline && openedAt + policy.deadline.afterMs,
    links: { self: `${self}/v1/approvals/${record.no}` },
  };
};
