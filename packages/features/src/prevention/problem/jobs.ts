import { defineJobs } from '../../background.ts';
import { sweepProblems } from './actions/sweep.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  tasks: { sweepProblems },
});
