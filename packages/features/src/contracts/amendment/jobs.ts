import { defineJobs } from '../../background.ts';
import { notifyOwner } from './actions/notify.ts';
import { followPaper } from './actions/withdraw.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  steps: { 'amendment-notice': notifyOwner, 'amendment-paper': followPaper },
});
