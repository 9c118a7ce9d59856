import { defineJobs } from '../../background.ts';
import { sweepSurveys } from './actions/sweep.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  tasks: { sweepSurveys },
});
