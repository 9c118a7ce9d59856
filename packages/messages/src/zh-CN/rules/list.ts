import type { list as en } from '../../en/rules/list.ts';
import type { Translation } from '../../translate.ts';

export const list = {
  'list.labelled': '{name}：{cause}',
  'list.clauses': '{clauses}',
  'list.none': '无',
} satisfies Translation<typeof en>;
