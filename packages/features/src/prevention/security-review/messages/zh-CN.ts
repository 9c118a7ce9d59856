import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'securityPolicy.singular': '安全策略',
  'securityPolicy.plural': '安全策略',
  'securityReview.singular': '安全审查',
  'securityReview.plural': '安全审查',
} satisfies Translation<typeof en.labels>;

export const summary = {
  'title': '{site}：账号审查（{no}）',
  'request': '确认已逐一审查{site}的账号，同意按以下结果保留或撤销。',
  'revoked': '撤销 {count} 个：{list}',
  'kept': '保留 {count} 个：{list}',
  'flagged': '有 {count} 个保留的账号存在安全问题：{list}',
  'time': '签署后生成工单，由服务商撤销；撤销完成前账号仍可使用。',
  'risk': '使用被撤销账号的人员和程序将无法再登录。',
  'unchecked': '只包含本次审查查询到的账号。',
  'refusal': '不撤销任何账号，可重新逐一决定。',
} satisfies Translation<typeof en.summary>;

export const errors = {
  'review.role': '角色名最多 63 个字符，不能包含引号或反斜杠。',
  'review.noPolicy': '站点 {site} 尚无安全策略，请先用 `perennial security-review configure` 设置。',
  'review.notDeciding': '安全审查 {no} 当前不在账号确认阶段。',
  'review.unknownAccount': '安全审查 {no} 中没有账号 {account}。',
  'review.unknownClock': '合同在该级别下没有法规时限 {clock}。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'security-review': '客户站点的安全审查',
  'security-review <site>': '站点 ID',
  'security-review <no>': '审查编号，如 SR-1001',
  'security-review <accounts>': '账号名称，见 `security-review show`',
  'security-review configure': '设置站点的安全策略',
  'security-review configure <file>': 'YAML 或 JSON 格式的策略文件（默认使用内置检查项）',
  'security-review configure --reason': '变更原因',
  'security-review start': '立即发起审查',
  'security-review list': '列出审查，最新的在前',
  'security-review list --site': '仅限该站点',
  'security-review show': '查看审查发现的问题和账号',
  'security-review confirm': '确认保留账号',
  'security-review revoke': '撤销账号',
  'security-review incident': '报告安全事件并启动法规时限',
  'security-review incident --title': '工单标题',
  'security-review incident --description': '事件经过',
  'security-review incident --detected-at': '发现时间，如 2026-03-01T09:30:00+08:00',
  'security-review incident --level': '工单级别（默认 P1）',
} satisfies Translation<typeof en.help>;
