import { changes } from './plan/changes.ts';
import { columns } from './plan/columns.ts';
import { databases } from './plan/databases.ts';
import { keys } from './plan/keys.ts';
import { names } from './plan/names.ts';
import { phases } from './plan/phases.ts';
import { references } from './plan/references.ts';
import { wayBack } from './plan/way-back.ts';

/**
 * What the check of a migration's plan says, as it writes it down in English, and the same in Chinese. `{}` stands for what
 * differs from one finding to the next, `{2}` for the second of them.
 */
export const planCheck: readonly (readonly [english: string, chinese: string])[] = [
  ...names,
  ...columns,
  ...keys,
  ...references,
  ...changes,
  ...databases,
  ...phases,
  ...wayBack,
];
