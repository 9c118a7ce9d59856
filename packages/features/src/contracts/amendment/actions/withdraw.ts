import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { JobDeps } from '../../../background.ts';
import { signalWithdrawal } from '../../../platform/approval/actions/withdraw.ts';
import { amendmentMessages } from '../messages.ts';
import { acknowledgementsOf } from '../queries/acknowledgements.ts';

type Deps = Pick<JobDeps, 'store' | 'client' | 'now'>;

/** Withdraws the requests that a correction or a signed paper has made needless. */
export const withdrawNeedless = async (deps: Deps, scope: Scope, contract: string): Promise<void> => {
  const { store } = deps;
  const current = await acknowledgementsOf(store, scope, contract);
  const subject = `amendment/${contract}`;
  for (const approval of await everyItem((page) =>
    store.approvals.list(scope, { ...page, subject, open: true }),
  )) {
    const found = current.find(({ version }) => version === approval.record.version);
    // Where agreements are signed electronically, the owner is still asked.
    if (found && !(found.paper && approval.policy.confirmable)) continue;
    const { locale = 'zh-CN' } = (await store.registers.get(scope, 'customers', approval.customer)) ?? {};
    await signalWithdrawal(deps, approval, amendmentMessages(locale)('withdrawn'));
  }
};

/** The job's id is `{contract}/{paper}`. */
export const followPaper = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const [contract = ''] = job.id.split('/');
  await withdrawNeedless(deps, vendorOf({ tenant: job.tenant, requestId: job.id }), contract);
  await deps.store.jobs.finish('amendment-paper', job);
  return jobDone;
};
