import { defineJobs } from '../../background.ts';
import { followCustomization } from './actions/follow.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  activities: { followCustomization },
});
