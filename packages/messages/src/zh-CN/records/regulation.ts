import type { regulation as en } from '../../en/records/regulation.ts';
import type { Translation } from '../../translate.ts';

export const regulation = {
  'singular': '法规变更',
  'plural': '法规变更',
  'field.title': '标题',
  'field.source': '出处',
  'field.effectiveOn': '生效日期',
} satisfies Translation<typeof en>;
