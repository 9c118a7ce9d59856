import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'advisory.singular': '安全公告',
  'advisory.plural': '安全公告',
  'patchStatus.singular': '补丁状态',
  'patchStatus.plural': '补丁状态',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'advisory.id': '请填写 OSV 编号，例如 GHSA-xxxx-xxxx-xxxx。',
  'advisory.event': '每个事件只能包含 introduced、fixed、last_affected、limit 中的一项。',
  'advisory.introduced': '版本范围必须包含 introduced 事件。',
  'advisory.affectsNobody': '公告 {id} 不影响任何站点，无需通知客户。',
  'advisory.notOwn': '公告 {id} 不是自有产品的公告，只能由其发布方撤回。',
  'advisory.tooMany': '每个厂商最多保存 {max} 条安全公告，请只导入所用软件包的公告。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'advisory': '比对安全公告与已安装版本',
  'advisory import': '导入安全公告',
  'advisory import <files>': 'OSV 格式的文件',
  'advisory list': '列出安全公告，最紧急的在前',
  'advisory list --site': '仅统计该站点',
  'advisory send': '将公告发送给受影响客户的负责人',
  'advisory send <id>': '公告编号或别名',
  'advisory send --note': '附在邮件中的处理建议',
  'advisory withdraw': '撤回自有产品的公告，并通知已收到公告的客户负责人',
  'advisory withdraw <id>': '公告编号或别名',
  'advisory withdraw --note': '附在邮件中的说明',
  'advisory show': '查看各站点的比对结果和修补期限',
  'advisory show <id>': '公告编号或别名',
} satisfies Translation<typeof en.help>;

export const mail = {
  'subject': '安全公告 {id}（{severity}）：贵司系统受到影响',
  'subjectWithdrawn': '安全公告 {id} 已撤回',
  'subjectCorrected': '安全公告 {id} 更正：所列系统不受影响',
  'cleared': '此前的通知不再适用于以下系统：',
  'sites': '受影响的系统：',
  'fixable': '- {site}：{component} {version}，已在 {fixedIn} 中修复。',
  'unfixed': '- {site}：{component} {version}，暂未公布修复版本。',
} satisfies Translation<typeof en.mail>;
