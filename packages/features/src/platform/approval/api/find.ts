import { DomainError, notFound, refusedBy } from '@perennial/domain/errors';
import { type ApprovalRecord, type Refusal, refusals } from '@perennial/domain/platform/approval/rules';
import type { Verdict } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { ApprovalDeps, IntakeDeps } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { gateOf } from './gates.ts';
import { ownCommand } from './own-gate.ts';

export const tag = 'Approvals';

/** @throws DomainError `notFound` when absent or another's. */
export const findApproval = async (store: Store, scope: Scope, no: string): Promise<ApprovalRecord> => {
  const record = await store.approvals.get(scope, no);
  if (!record) throw notFound(msg('approval.notFound', { no }));
  return record;
};

/** Approving and signing are a person's; a key that acts for nobody has no name to do it with. */
export const requirePerson = ({ actor }: Scope): void => {
  if (actor.kind !== 'person' && actor.kind !== 'customer')
    throw new DomainError('auth.forbidden', msg('approval.personRequired'));
};

export const ruleError = (refusal: Refusal): DomainError =>
  refusedBy('approval.refused', refusal, refusals[refusal]);

/** @throws DomainError where what is approved tells the approval itself. */
export const requireNotOwn = (record: ApprovalRecord): void => {
  if (ownCommand(record) !== undefined) throw ruleError('subject.own');
};

export const approvalDeps = ({ approvals }: IntakeDeps): ApprovalDeps => {
  if (!approvals) throw new DomainError('flow.unavailable', msg('approval.notConfigured'));
  return approvals;
};

/** A stale approval can only be rejected. */
export const requireCurrent = async (
  store: Store,
  scope: Scope,
  approval: ApprovalRecord,
  verdict: Verdict,
): Promise<void> => {
  const why = verdict === 'approve' && (await gateOf(approval.subject).whyStale?.(store, scope, approval));
  if (why) throw refusedBy('approval.refused', 'signature.stale', why);
};
