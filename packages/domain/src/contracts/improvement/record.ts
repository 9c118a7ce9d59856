/** Improvement actions (改进措施): what is done about a finding of a quarterly report, by whom and by when. */
import { improvement as en } from '@perennial/messages/en/records/improvement';
import { improvement as zhCN } from '@perennial/messages/zh-CN/records/improvement';
import { defineRecord, type RecordOf } from '../../platform/record/define.ts';

export const improvement = defineRecord({
  name: 'improvement',
  path: 'improvements',
  prefix: 'A-',
  fields: {
    contract: { kind: 'contract' },
    what: { kind: 'text', max: 500 },
    because: { kind: 'text', max: 500, optional: true },
    owner: { kind: 'person', editable: true },
    dueOn: { kind: 'date', editable: true, flag: 'due' },
  },
  title: 'what',
  transitions: { open: ['done', 'dropped'], done: ['open', 'dropped'], dropped: ['open', 'done'] },
  closedStates: ['done', 'dropped'],
  permissions: { read: 'report.read', write: 'improvement.write', complete: 'improvement.complete' },
  indexes: ['contract'],
  sortBy: 'dueOn',
  unpaged: true,
  unique: ['contract', 'what'],
  reminder: { due: 'dueOn', owner: 'owner' },
  labels: { en, 'zh-CN': zhCN },
});

export type Improvement = RecordOf<typeof improvement>;
