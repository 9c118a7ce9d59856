import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import { policies } from '@perennial/domain/platform/approval/policies';
import type { ApprovalPolicy, ApprovalRecord, PolicyId } from '@perennial/domain/platform/approval/rules';
import type { Person, Statement, Summary } from '@perennial/domain/platform/signature/rules';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { ApplicationFailure } from '@temporalio/activity';

/** A run's approval request. `approval` is its number. */
export type GateRequest = {
  tenant: string;
  customer: string;
  no: string;
  planHash: string;
  planVersion: number;
  gate: string;
  attempt: number;
  approval: string;
  policy: string;
  title: string;
  author: Person;
  openedAt: number;
};

const isPolicy = (id: string): id is PolicyId => Object.hasOwn(policies, id);

/** Bound to the hash of the plan. The same gate and attempt is always the same record. */
export const gateApproval = (
  type: 'migration' | 'upgrade',
  { tenant, customer, no, planHash, planVersion, gate, attempt, approval, policy: id, ...of }: GateRequest,
  statement: Statement,
  summaryUnder: (policy: ApprovalPolicy) => Summary,
): ApprovalRecord => {
  if (!isPolicy(id)) throw ApplicationFailure.nonRetryable(`there is no policy ${id}`, `${type}.plan`);
  const { title, author, openedAt } = of;
  return pendingApproval({
    tenant,
    customer,
    no: approval,
    subject: { type, id: no },
    gate,
    attempt,
    title: title.slice(0, 200),
    statement,
    summary: summaryUnder(policies[id]),
    record: { type: `${type}-plan`, id: no, version: planVersion, hash: planHash },
    policy: policies[id],
    author,
    openedAt,
    seq: 0,
    workflow: { id: approvalWorkflowId(tenant, approval) },
  });
};
