/** Saved replies (快捷回复): texts with variables that staff insert into a message. One with actions is a macro. */
import { savedReply as en } from '@perennial/messages/en/records/saved-reply';
import { savedReply as zhCN } from '@perennial/messages/zh-CN/records/saved-reply';
import { defineRecord } from '../../platform/record/define.ts';

export const savedReply = defineRecord({
  name: 'saved-reply',
  path: 'saved-replies',
  prefix: 'SR-',
  fields: {
    title: { kind: 'text', max: 100, editable: true },
    text: { kind: 'text', max: 8000, editable: true },
    action: { kind: 'choice', values: ['answer', 'hold'], optional: true, editable: true },
    assignee: { kind: 'person', optional: true, editable: true },
    tags: { kind: 'text', max: 200, optional: true, editable: true },
  },
  title: 'title',
  transitions: { active: ['retired'], retired: ['active'] },
  closedStates: ['retired'],
  permissions: { read: 'saved-reply.read', write: 'saved-reply.write' },
  sortBy: 'title',
  listed: false,
  labels: { en, 'zh-CN': zhCN },
});
