/**
 * Findings as earlier releases worded them, with their Chinese. They remain in stored runs, sealed reports and running
 * workflows. A new or reworded finding belongs in the catalogue.
 */

import { connections } from './connections.ts';
import { planCheck } from './plan-check.ts';
import { retired } from './retired.ts';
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
  ...retired,
];
