import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { systemActor, vendorOf } from '@perennial/domain/scope/rules';
import { termsOf } from '../../../contracts/sla/actions/targets.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from '../../../desk/ticket/actions/envelope.ts';
import { giveCommand } from '../../../desk/ticket/actions/give-command.ts';

/** Moves an uncovered ticket to the contract that now includes its day. The job's id is `{ticket}/{contract}/{version}`. */
export const coverTicket = async (
  deps: Pick<UseCaseDeps, 'store' | 'now' | 'command'>,
  job: Job,
): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  const [no = ''] = job.id.split('/');
  const { record } = (await store.tickets.get(scope, no)) ?? {};
  if (record?.uncovered && !isEnded(record.state)) {
    const contract = await store.contracts.inForce(scope, record.customer, record.openedAt, record.site);
    if (contract) {
      const head = { id: `cover:${contract.id}`, actor: systemActor, receivedAt: now(), requestId: job.id };
      const envelope = envelopeOf('retarget', head, {
        terms: await termsOf(store, job.tenant, contract, record),
        reason: 'contract-changed',
        source: `contract/${contract.id}`,
        covers: true,
      });
      await giveCommand(deps, record, envelope);
    }
  }
  await store.jobs.finish('ticket-cover', job);
  return jobDone;
};
