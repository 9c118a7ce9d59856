/** Signature gates: a record requests an approval of its hash, waits, and then acts on the decision. */
import type { ApprovalRecord, Signed } from '@perennial/domain/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { approvalFor } from '@perennial/store/approval/find';
import type { ApprovalDraft } from '@perennial/store/approval/port';
import type { PlatformStore } from '@perennial/store/ports';
import { approvalWorkflowId } from '@perennial/temporal/ids';

type Deps = { store: Pick<PlatformStore, 'approvals'>; wake: () => void };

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
 * Requests one approval per subject and hash, or per `key`. A repeat returns that approval in its current state.
 * Returns undefined while another approval of the same gate is open.
 */
export const requestSignature = async (
  { store, wake }: Deps,
  scope: Scope,
  draft: ApprovalDraft,
  key?: string,
): Promise<ApprovalRecord | undefined> => {
  const { tenant, subject, record } = draft;
  // Idempotency keys expire, and earlier releases requested some approvals without one.
  const known = key === undefined ? await approvalFor(store, draft) : undefined;
  if (known) return known;
  const outcome = await store.approvals.request(scope, draft, {
    workflowIdOf: (no) => approvalWorkflowId(tenant, no),
    request: { key: key ?? `${subject.id}/${record.hash}`, bodyHash: record.hash },
  });
  wake();
  return 'record' in outcome ? outcome.record : undefined;
};

/**
 * Takes the gate's next step, and returns its callback's result, or undefined while the approval is pending.
 * Both callbacks must be safe to repeat.
 * @throws Error if another approval of the same gate is open.
 */
export const followGate = async <Result>(
  deps: Deps,
  scope: Scope,
  gate: SignatureGate<Result>,
): Promise<Result | undefined> => {
  if (gate.approvalNo === undefined) {
    const draft = await gate.draft();
    const requested = await requestSignature(deps, scope, draft, gate.key?.(draft));
    if (!requested) throw new Error(`Another approval of ${draft.subject.id} is still open`);
    return gate.onRequested(requested);
  }
  const approval = await deps.store.approvals.get(scope, gate.approvalNo);
  if (!approval || approval.state === 'pending') return undefined;
  const isApproved =
    approval.state === 'approved' && (!gate.currentHash || gate.currentHash() === approval.record.hash);
  return gate.onDecided({ approval, isApproved, signature: decidingSignature(approval) });
};
