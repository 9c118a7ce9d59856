import type { ApprovalRecord, Signed } from '@perennial/domain/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { ApprovalDraft } from '@perennial/store/approval/port';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../deps.ts';

/** Requests the approval of a record's hash and returns its number. A repeat returns the same one. */
export const askOnce = async (
  { store, wake }: Pick<UseCaseDeps, 'store' | 'wake'>,
  draft: ApprovalDraft,
): Promise<string> => {
  const {
    tenant,
    subject,
    record: { hash },
  } = draft;
  const asked = await store.approvals.request({ tenant, actor: systemActor, requestId: subject.id }, draft, {
    workflowIdOf: (no) => approvalWorkflowId(tenant, no),
    request: { key: `${subject.id}/${hash}`, bodyHash: hash },
  });
  if (!('record' in asked)) throw new Error(`Another approval of ${subject.id} is still open`);
  wake();
  return asked.record.no;
};

/** The signature that approved or rejected it. There is none if its deadline passed. */
export const decidingSignature = ({ signatures }: ApprovalRecord): Signed | undefined =>
  signatures.findLast((one) => one.void === undefined);
