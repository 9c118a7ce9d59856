import type { Outcome } from '@perennial/definitions/platform/approval/contract';
import { mayNotExecute } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Store } from '../../store.ts';
import { scopeOf } from './context.ts';

export const outcomeOf = (approval: ApprovalRecord): Outcome => ({
  no: approval.no,
  state: approval.state,
  at: approval.updatedAt,
  breakGlass: approval.breakGlass !== undefined,
  mayNotExecute: mayNotExecute(approval),
});

/** Those of the approvals that a run or a site has requested which are in the store. */
export const storedApprovals = async (
  store: { approvals: Pick<Store['approvals'], 'get'> },
  { tenant, approvals = [] }: { tenant: string; approvals?: readonly { no: string }[] },
): Promise<ApprovalRecord[]> => {
  const found = await Promise.all(approvals.map(({ no }) => store.approvals.get(scopeOf(tenant), no)));
  return found.filter((approval) => approval !== undefined);
};
