/**
 * Findings as releases up to 0.1 worded them, with their Chinese. They remain in stored runs, sealed reports and running
 * workflows. Frozen: a new or reworded finding belongs in the catalogue.
 */
import { connections } from './connections.ts';
import { planCheck } from './plan-check.ts';
import { rows } from './rows.ts';
import { run } from './run.ts';
import { sites } from './sites.ts';

/** `{}` stands for a value, and `{2}` in the Chinese for the second of them. */
export const legacy: readonly (readonly [english: string, chinese: string])[] = [
  ...connections,
  ...planCheck,
  ...rows,
  ...run,
  ...sites,
];
