import { type ApprovalCommand, commandSignal } from '@perennial/definitions/platform/approval/contract';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { systemActor, vendorOf } from '@perennial/domain/scope/rules';
import { signerMessages } from '@perennial/messages/platform/signers';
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

/** Ends an approval whose record no longer needs it. The job's id is the approval's number. */
export const withdrawApproval = async (
  { store, client, now }: Pick<JobDeps, 'store' | 'client' | 'now'>,
  job: Job,
): Promise<JobProgress> => {
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  const approval = await store.approvals.get(scope, job.id);
  if (approval?.state === 'pending') {
    const { customer = '', record } = approval;
    const { locale = 'zh-CN' } = (await store.registers.get(scope, 'customers', customer)) ?? {};
    const subject =
      record.type === 'quarterly-report' || record.type === 'document' ? record.type : 'renewal';
    await signalWithdrawal({ client, now }, approval, signerMessages(locale)(`withdrawn.${subject}`));
  }
  await store.jobs.finish('offer-withdrawal', job);
  return jobDone;
};
