import { defineJobs } from '../../background.ts';
import { deliverIfDue } from './actions/deliver.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  activities: { deliverDashboard: deliverIfDue },
});
