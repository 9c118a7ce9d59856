/** Signature gates: a record requests an approval of its hash, waits, and then acts on the decision. */
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { requestSignature, type SignatureDeps } from './request.ts';

export type Decision = {
  approval: ApprovalRecord;
  isApproved: boolean;
  signature: Signed | undefined;
};

type SignatureGate<Result> = {
  /** The approval's number, once `onRequested` has stored it. */
  approvalNo: string | undefined;
  /** The policy, hash and statement to sign. */
  draft: () => ApprovalDraft | Promise<ApprovalDraft>;
  /** Identifies the request, if the same hash can be submitted more than once. */
  key?: (draft: ApprovalDraft) => string;
  /** If given, an approval of any other hash counts as a rejection. */
  currentHash?: () => string;
  onRequested: (approval: ApprovalRecord) => Promise<Result>;
  onDecided: (decision: Decision) => Promise<Result>;
};

/** The signature that approved or rejected it. There is none if its deadline passed. */
export const decidingSignature = ({ signatures }: ApprovalRecord): Signed | undefined =>
  signatures.findLast((one) => one.void === undefined);

/**
 * Takes the gate's next step, and returns its callback's result, or undefined while the approval is pending.
 * Both callbacks must be safe to repeat.
 * @throws Error if another approval of the same gate is open.
 */
export const followGate = async <Result>(
  deps: SignatureDeps,
  scope: Scope,
  gate: SignatureGate<Result>,
): Promise<Result | undefined> => {
  if (gate.approvalNo === undefined) {
    const draft = await gate.draft();
    const idempotency = gate.key ? { key: gate.key(draft), bodyHash: draft.record.hash } : 'hash';
    const outcome = await requestSignature(deps, scope, draft, { idempotency });
    if (!('record' in outcome)) throw new Error(`Another approval of ${draft.subject.id} is still open`);
    return gate.onRequested(outcome.record);
  }
  const approval = await deps.store.approvals.get(scope, gate.approvalNo);
  if (!approval || approval.state === 'pending') return undefined;
  const isApproved =
    approval.state === 'approved' && (!gate.currentHash || gate.currentHash() === approval.record.hash);
  return gate.onDecided({ approval, isApproved, signature: decidingSignature(approval) });
};
