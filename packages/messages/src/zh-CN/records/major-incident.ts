import type { majorIncident as en } from '../../en/records/major-incident.ts';
import type { Translation } from '../../translate.ts';

export const majorIncident = {
  'singular': '重大事件',
  'plural': '重大事件',
  'field.title': '标题',
  'field.summary': '情况说明',
  'state.open': '处理中',
  'state.resolved': '已解决',
} satisfies Translation<typeof en>;
