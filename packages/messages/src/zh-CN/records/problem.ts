import type { problem as en } from '../../en/records/problem.ts';
import type { Translation } from '../../translate.ts';

export const problem = {
  'singular': '问题',
  'plural': '问题',
} satisfies Translation<typeof en>;
