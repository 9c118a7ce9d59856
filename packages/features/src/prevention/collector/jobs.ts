import { jobDone } from '@perennial/domain/platform/background/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { defineJobs } from '../../background.ts';
import { runCollectors } from './actions/run.ts';
import { collectForTicket } from './actions/start.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  steps: {
    'ticket-evidence': async (deps, job) => {
      const [no = '', , cause = ''] = job.id.split('/');
      await collectForTicket(deps, { tenant: job.tenant, actor: systemActor, requestId: job.id }, no, cause);
      await deps.store.jobs.finish('ticket-evidence', job);
      return jobDone;
    },
    'collector-run': async (deps, job) => {
      await runCollectors(deps, job);
      await deps.store.jobs.finish('collector-run', job);
      return jobDone;
    },
  },
});
