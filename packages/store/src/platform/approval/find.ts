import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { ApprovalRepository } from './repository.ts';

export type Wanted = Pick<ApprovalRecord, 'tenant' | 'customer' | 'subject' | 'gate' | 'record' | 'policy'>;

/** Anybody on the staff can request an approval, so only one with this hash, policy and customer counts. */
export const approvalFor = async (
  { approvals }: { approvals: Pick<ApprovalRepository, 'list'> },
  { tenant, customer, subject, record, policy }: Wanted,
): Promise<ApprovalRecord | undefined> => {
  const scope = { tenant, actor: systemActor, requestId: subject.id };
  const { items } = await approvals.list(scope, { subject: `${subject.type}/${subject.id}`, limit: 200 });
  return items.findLast(
    (one) => one.record.hash === record.hash && one.policy.id === policy.id && one.customer === customer,
  );
};
