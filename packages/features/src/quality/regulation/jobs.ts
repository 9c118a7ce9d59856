import { defineJobs } from '../../background.ts';
import { remindOfRegulations } from './actions/remind.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  tasks: { remindOfRegulations },
});
