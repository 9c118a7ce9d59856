import { defineJobs } from '../../background.ts';
import { bookFieldWork, cancelUnusedSessions } from './api/send-commands.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  steps: { 'field-work': bookFieldWork },
  tasks: { cancelUnusedSessions },
});
