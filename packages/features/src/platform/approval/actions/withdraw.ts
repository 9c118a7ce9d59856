import { type ApprovalCommand, commandSignal } from '@perennial/definitions/platform/approval/contract';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { JobDeps } from '../../../background.ts';

/** Withdraws an approval from a job. Safe to repeat. */
export const signalWithdrawal = async (
  { client, now }: Pick<JobDeps, 'client' | 'now'>,
  approval: ApprovalRecord,
  reason: string,
): Promise<void> => {
  const command: ApprovalCommand = {
    name: 'withdraw',
    body: { reason },
    id: `withdraw:${approval.no}`,
    actor: systemActor,
    receivedAt: now(),
    requestId: approval.subject.id,
    target: identityOf(approval),
  };
  await client.workflow.getHandle(approval.workflow.id).signal(commandSignal, command);
};
