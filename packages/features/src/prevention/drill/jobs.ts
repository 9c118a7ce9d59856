import type { DrillActivities } from '@perennial/definitions/prevention/drill/contract';
import { defineJobs, type HandlersOf, type JobDeps } from '../../background.ts';
import { attempt } from '../protection/actions/ticket.ts';
import { trackDrills } from './actions/due.ts';
import { endDrill } from './actions/end.ts';
import { loadDrill, runDrillStep } from './actions/run.ts';
import { meta } from './meta.ts';

const activities: HandlersOf<DrillActivities> = {
  loadDrill,
  runDrillStep: (deps, job, step) => runDrillStep(deps, deps.runCheck, job, step),
  endDrill,
};

const requestDueDrills = async (deps: JobDeps): Promise<void> => {
  for (const policy of await deps.store.backupPolicies.allOpen())
    await attempt(deps, 'request the drill that is due', { tenant: policy.tenant, site: policy.id }, () =>
      trackDrills(deps, policy),
    );
};

export const jobs = defineJobs(meta, {
  activities,
  tasks: { requestDueDrills },
});
