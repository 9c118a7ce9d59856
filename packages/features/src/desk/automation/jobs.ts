import { defineJobs } from '../../background.ts';
import { runRule } from './actions/run-rule.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, { steps: { 'ticket-rule': runRule } });
