import type { run as en } from '../../en/errors/run.ts';
import type { Translation } from '../../translate.ts';

export const run = {
  'run.notFound': '任务 {id} 不存在。',
} satisfies Translation<typeof en>;
