import { defineJobs } from '../../background.ts';
import { followAnnualReview } from './actions/follow.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  activities: { followAnnualReview },
});
