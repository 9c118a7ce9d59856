import type { AskedApproval } from '@perennial/domain/platform/approval/pending';
import type {
  ApprovalEvent,
  ApprovalPolicy,
  ApprovalRecord,
  Seat,
} from '@perennial/domain/platform/approval/rules';
import type { Session } from '../../core/transaction.ts';
import type { Delivery } from '../notification/port.ts';

/** What an approval is asked with; its number follows from the subject, the gate and the attempts before it. */
export type ApprovalDraft = Pick<
  AskedApproval,
  | 'tenant'
  | 'customer'
  | 'subject'
  | 'gate'
  | 'title'
  | 'statement'
  | 'summary'
  | 'record'
  | 'policy'
  | 'author'
  | 'openedAt'
> &
  Partial<Pick<ApprovalRecord, 'window'>>;

export type RequestOptions = {
  workflowIdOf: (no: string) => string;
  /** The idempotency key, and the hash of the request that it stands for. */
  request?: { key: string; bodyHash: string } | undefined;
  /** Runs in the transaction that creates the approval. */
  onCreated?: ((session: Session, record: ApprovalRecord) => Promise<void>) | undefined;
};

export type ApprovalOutcome =
  | { kind: 'created' | 'repeated'; record: ApprovalRecord }
  /** The Idempotency-Key stands for another body. */
  | { kind: 'conflict' }
  /** The attempt before is still open. */
  | { kind: 'open'; no: string };

export type ApprovalFlush = {
  workflowId: string;
  runId: string;
  record: ApprovalRecord;
  /** Events not yet confirmed as written, ascending by seq. */
  events: ApprovalEvent[];
  /** Letters these events call for; those already there stay as they are. */
  deliveries: Delivery[];
  /** Throw `MissingEvents` instead of leaving a gap in the record's events. */
  contiguous?: true;
};

export type SignerCheck = (
  policy: ApprovalPolicy,
  author?: string,
) => {
  /** The policy that a request would get now, under the vendor's preset. */
  policy: ApprovalPolicy;
  /** The seats that nobody can fill. Empty if a quorum can be reached. */
  unfillable: Seat[];
  /** Seats that could all be filled instead, for requests that choose their roles. */
  alternative?: Seat[];
};
