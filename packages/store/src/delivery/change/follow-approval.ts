import { changeGate } from '@perennial/domain/delivery/change/approval';
import { stepsAfter } from '@perennial/domain/delivery/change/follow-approval';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { writeStep } from './write-step.ts';

/** Brings a change to where its approval is, in the transaction that writes the approval. */
export const followApproval = async (
  rows: Collections,
  session: Session,
  approval: ApprovalRecord,
): Promise<void> => {
  const { tenant, subject, gate, no, rev, updatedAt } = approval;
  if (subject.type !== 'change' || gate !== changeGate) return;
  let row = await rows.changeRecords.findOne({ _id: tenantKey(tenant, subject.id) }, { session });
  if (!row) return;
  const cause = { tenant, actor: systemActor, requestId: no };
  for (const step of stepsAfter(row.record, approval))
    row = await writeStep(rows, session, cause, row, {
      step,
      id: `${no}/${rev}/${step.name}`,
      at: updatedAt,
    });
};
