/** What services may know of a site's timing, so that they announce the window that its workflow will choose. */
import type { WorkflowState } from './state.ts';
import { openingMs } from './time.ts';

/** The window lengths that a site tries when it starts: for all its work, or else up to the backup. */
export const startNeedsMs = (site: Pick<WorkflowState, 'record' | 'terms'>): number[] =>
  [false, true].map((partly) => openingMs({ ...site, done: [], partly, resumes: false }));
