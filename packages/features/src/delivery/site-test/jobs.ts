import { defineJobs } from '../../background.ts';
import { meta } from './meta.ts';
import { testForPlan, testSite } from './worker/test-site.ts';

export const jobs = defineJobs(meta, {
  activities: { testSite },
  testForPlan,
});
