import type { article as en } from '../../en/records/article.ts';
import type { Translation } from '../../translate.ts';

export const article = {
  'submitted.subject': '[{no}] 文章待审核：{title}',
  'submitted.body': '文章 {no} 已提交审核，请在控制台的“知识库”中发布或退回。\n',
  'returned.subject': '[{no}] 文章被退回：{title}',
  'returned.body': '文章 {no} 被退回修改，审核意见如下：\n\n{reason}\n',
  'due.subject': '[{no}] 文章待复审：{title}',
  'due.body': '文章 {no} 的复审日期为 {date}。请更新内容，或确认内容仍然有效；在此之前您每周都会收到提醒。\n',
  'flagged.subject': '[{no}] 版本发布后待复审：{title}',
  'flagged.body':
    '版本 {releases} 变更了文章 {no} 涉及的模块。请更新内容，或确认内容仍然有效；在此之前您每周都会收到提醒。\n',
} satisfies Translation<typeof en>;
