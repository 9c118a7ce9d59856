import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'backupPolicy.singular': '备份策略',
  'backupPolicy.plural': '备份策略',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'recovery.name': '只能包含字母、数字、点、连字符和下划线，最多 63 个字符。',
  'recovery.path': '请填写绝对路径，只能包含字母、数字、点、连字符和下划线，末尾不带斜杠。',
  'recovery.duplicateId': '检查项的 id 不能重复。',
  'recovery.severalStanzas': '报告包含多个 stanza（{names}），请在备份策略中指定 stanza。',
  'recovery.future': '该时间晚于当前时间，请检查时钟和时区。',
  'recovery.badToken': '备份上报地址无效，请在站点的备份页面重新生成。',
  'recovery.noPolicy': '站点 {site} 尚无备份策略，请先用 `perennial backup-policy set` 设置。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'backup-policy': '管理客户站点的备份策略，上报备份结果',
  'backup-policy <site>': '站点 ID',
  'backup-policy example': '输出示例策略',
  'backup-policy list': '查看各站点的备份状态',
  'backup-policy show': '查看站点的策略和备份记录',
  'backup-policy set': '设置站点的备份策略',
  'backup-policy set <file>': 'YAML 或 JSON 格式的策略文件',
  'backup-policy set --reason': '变更原因',
  'backup-policy new-url': '重新生成备份任务的上报地址，并输出上报命令',
  'backup-policy report': '上报站点的备份结果',
  'backup-policy report --exit-code': '备份任务的退出码（pgBackRest 不会列出失败的备份）',
  'backup-policy report <file>': '`pgbackrest info --output=json` 的输出，或简单报告',
} satisfies Translation<typeof en.help>;
