import { defineJobs } from '../../background.ts';
import { sweepTraining } from './actions/sweep.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  tasks: { sweepTraining },
});
