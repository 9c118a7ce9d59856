import type { list as en } from '../../en/errors/list.ts';
import type { Translation } from '../../translate.ts';

export const list = {
  'list.sentences': '{sentences}',
} satisfies Translation<typeof en>;
