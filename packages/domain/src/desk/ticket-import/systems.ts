/** The systems whose exports are recognised, and where each differs from the common vocabulary. */
import type { Field } from './vocabulary.ts';

export type System = {
  source: 'jira' | 'zendesk' | 'zentao';
  /** A file is this system's if it has all the headings of one entry. */
  signs: readonly string[];
  /** Tried before the common headings. */
  headings?: Partial<Record<Field, string>>;
  /** Fields whose common headings mean something else here. */
  lacks?: readonly Field[];
  /** An empty text means that the cell has no value. */
  values?: Partial<Record<Field, Record<string, string>>>;
};

export const systems: readonly System[] = [
  { source: 'jira', signs: ['issue key', '问题关键字', '事务关键字', '事务密钥', '问题键'] },
  {
    source: 'zendesk',
    signs: ['summation column', 'requester, via', 'requester, solved at', 'requester, subject, requested'],
    headings: {
      state: 'ticket status',
      openedAt: 'requested, request date',
      closedAt: 'solved, solved date',
      rating: 'satisfaction score, satisfaction',
    },
    // Its Replies column is a count.
    lacks: ['replies'],
    values: {
      state: { deleted: 'cancelled' },
      rating: {
        'good': '5',
        'good with comment': '5',
        'bad': '1',
        'bad with comment': '1',
        'offered': '',
        'not offered': '',
        'unoffered': '',
      },
    },
  },
  {
    source: 'zentao',
    signs: ['bug编号', 'bug标题', '由谁创建, 指派给', 'repro steps, reported date'],
    headings: {
      id: 'bug编号',
      title: 'bug标题',
      description: '重现步骤, repro steps',
      state: 'bug状态',
      level: '严重程度, severity',
      requester: '由谁创建, reported by',
      assignee: '指派给, assign to, assigned to',
      tags: '关键词, keywords',
      openedAt: 'reported date',
      updatedAt: '最后修改日期, 修改日期, edited date',
      details:
        '所属产品, 所属模块, bug类型, 解决者, 解决日期, 解决版本, 影响版本, 附件, product, module, type, resolved by, files',
    },
    // Its type is the cause of the bug, and the export has only the names or links of files.
    lacks: ['type', 'attachments'],
    values: {
      level: { 1: 'P1', 2: 'P2', 3: 'P3', 4: 'P3', 轻微: 'P3', 建议: 'P3' },
      assignee: { closed: '' },
    },
  },
];
