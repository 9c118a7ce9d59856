/** The only way for a feature to request a signature. The import checker rejects other calls of the store's `request`. */
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '@perennial/store/open';
import { approvalFor } from '@perennial/store/platform/approval/find';
import type { ApprovalDraft, ApprovalOutcome, RequestOptions } from '@perennial/store/platform/approval/port';
import { approvalWorkflowId } from '@perennial/temporal/ids';

export type SignatureDeps = { store: Pick<PlatformStore, 'approvals'> };

type Options = Pick<RequestOptions, 'onCreated'> & {
  /**
   * Makes a repeat return the first approval in its current state, even if it is decided. `'hash'` recognises a repeat
   * by the subject and the record's hash. By default, a request after a decision starts a new attempt.
   */
  idempotency?: 'hash' | RequestOptions['request'];
};

/** Stores the approval and queues its workflow. The outcome is `open` while an earlier approval of the gate is open. */
export const requestSignature = async (
  { store }: SignatureDeps,
  scope: Scope,
  draft: ApprovalDraft,
  { idempotency, onCreated }: Options = {},
): Promise<ApprovalOutcome> => {
  const { tenant, subject, record } = draft;
  // Idempotency keys expire, and earlier releases requested some approvals without one.
  const known = idempotency === 'hash' ? await approvalFor(store, draft) : undefined;
  if (known) return { kind: 'repeated', record: known };
  return store.approvals.request(scope, draft, {
    workflowIdOf: (no) => approvalWorkflowId(tenant, no),
    request:
      idempotency === 'hash' ? { key: `${subject.id}/${record.hash}`, bodyHash: record.hash } : idempotency,
    onCreated,
  });
};
