import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'singular': '法规变更',
  'plural': '法规变更',
  'field.title': '标题',
  'field.source': '出处',
  'field.effectiveOn': '生效日期',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'regulation.noSites': '{customer} 没有在用的站点。',
  'regulation.noDocument': '法规 {id} 没有文档 {document}。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'regulation add --affects-document': '需要更新的受控文件，如 DOC-1001；可重复',
  'regulation add --affects-course': '需要更新的课程；可重复',
  'regulation': '跟踪法规变更，直至所有站点落实',
  'regulation <id>': '法规 ID，如 udi-3',
  'regulation add': '登记法规：为每个客户创建变更，起草版本，并分配文档更新和学习任务',
  'regulation add --id': '简短的 ID，如 udi-3',
  'regulation add --zh': '中文标题',
  'regulation add --en': '英文标题',
  'regulation add --source': '法规的文号或网址',
  'regulation add --in-force': '生效日期（YYYY-MM-DD），即落实期限',
  'regulation add --customer': '涉及的客户；可重复指定（默认为全部）',
  'regulation add --risk': '变更的风险等级',
  'regulation add --impact': '对用户的影响',
  'regulation add --release': '落实该法规的版本，如 erp@1.4.0',
  'regulation add --document': '需更新的文档，格式为“ID | 标题 | 责任人”；可重复指定',
  'regulation add --reader': '须学习该法规的人员；可重复指定',
  'regulation list': '按生效日期列出法规',
  'regulation trace': '查看各站点的进度、未完成事项和期限',
  'regulation document-done': '登记文档已更新',
  'regulation document-done <document>': '文档 ID，见 `regulation trace`',
  'regulation document-done --note': '文档的版本和存放位置',
} satisfies Translation<typeof en.help>;
