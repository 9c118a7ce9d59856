import { defineJobs } from '../../background.ts';
import { collectCapacity } from './actions/collect.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  tasks: { collectCapacity },
});
