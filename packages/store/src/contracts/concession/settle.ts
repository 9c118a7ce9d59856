import { type Concession, concessionSubject } from '@perennial/domain/contracts/concession/schema';
import { counted } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, type Entry, entryOf } from '../../platform/audit/entry.ts';
import { prepare } from './kinds.ts';

export const concessionEntry = (cause: Cause, record: Concession, at: number, reason?: string): Entry => {
  const { approval: id, customer, state } = record;
  const isNew = state === 'pending';
  return entryOf(cause, {
    type: concessionSubject,
    id,
    customer,
    action: `concession.${isNew ? 'requested' : state}`,
    at,
    rev: isNew ? 1 : 2,
    record,
    reason,
    changes: [{ path: '/state', old: isNew ? null : 'pending', new: state }],
  });
};

/** Runs in the transaction that stores the approval's outcome, so a signed concession is applied exactly once. */
export const settleConcession = async (
  store: StoreContext,
  session: Session,
  approval: ApprovalRecord,
): Promise<void> => {
  const { tenant, no, subject, state } = approval;
  if (subject.type !== concessionSubject || state === 'pending') return;
  const { rows, now } = store;
  const row = await rows.concessions.findOne({ _id: tenantKey(tenant, no) }, { session });
  if (row?.record.state !== 'pending') return;
  const scope = { tenant, actor: row.actor, requestId: no };
  const [signature] = state === 'approved' ? counted(approval) : [];
  const apply = signature && (await prepare({ store, session, scope }, row.what));
  await apply?.();
  const record: Concession = signature
    ? { ...row.record, state: apply ? 'applied' : 'stale', signedBy: signature.by, signedAt: signature.at }
    : { ...row.record, state: 'declined' };
  await rows.concessions.updateOne({ _id: row._id }, { $set: { record } }, { session });
  await appendAudit(rows, session, [concessionEntry({ ...scope, actor: systemActor }, record, now())]);
};
