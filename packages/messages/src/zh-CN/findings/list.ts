import type { list as en } from '../../en/findings/list.ts';
import type { Translation } from '../../translate.ts';

export const list = {
  'list.lines': '{onePerLine}',
  'list.withRemedy': '{summary}。{remedy}',
} satisfies Translation<typeof en>;
