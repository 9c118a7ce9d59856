import type { UseCaseDeps } from '../../../deps.ts';

/** Notifications link to the console. */
export type TrainingDeps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };
