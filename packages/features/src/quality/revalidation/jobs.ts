import { defineJobs } from '../../background.ts';
import { followRevalidation } from './actions/follow.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, { steps: { revalidation: followRevalidation } });
