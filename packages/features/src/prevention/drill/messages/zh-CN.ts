import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'drill.singular': '灾备演练',
  'drill.plural': '灾备演练',
} satisfies Translation<typeof en.labels>;

export const summary = {
  'outcome': '演练结论：{outcome}。',
  'rpo': '故障时会丢失的数据时长：{time}（要求 {target}以内）。',
  'rto': '恢复耗时：{time}（要求 {target}以内）。',
  'unchecked': '只验证备份能否恢复，不验证 ERP 在恢复后的数据上能否运行。',
  'plan.title': '{site}：开展灾备演练（{no}）',
  'plan.request': '同意服务商把{site}的最新备份恢复为临时副本，以检验备份是否可用。',
  'plan.changes': '副本核对后即删除，正式系统不停机。',
  'plan.time': '签署后即开始。',
  'plan.risk': '副本会占用磁盘空间，演练期间服务器可能变慢。',
  'plan.script': '恢复脚本由服务商编写，用途以服务商的说明为准。',
  'plan.refusal': '不开展演练，该备份能否恢复得不到验证。',
  'manual.title': '{site}：确认人工灾备演练（{no}）',
  'manual.request': '确认此次演练已按记录实施，并同意计入合同额度。',
  'manual.time': '演练于 {time} 结束。',
  'manual.unchecked': '结论和时间均由我司登记，未经系统测量。',
  'manual.refusal': '此次演练不计入合同。',
  'report.title': '{site}：灾备演练报告（{no}）',
  'report.request': '确认已审阅此报告，认可演练结论。',
  'report.refusal': '报告保持未签署，演练结论不变。',
} satisfies Translation<typeof en.summary>;

export const unread = {
  database: '生产数据库',
  named: '数据库 {name}',
  list: '站点清单（过长）',
  attachments: '附件（产品文件未指定附件目录）',
} satisfies Translation<typeof en.unread>;

export const errors = {
  'drill.windows': '站点 {site} 运行在 Windows 上，不支持自动演练。请改为登记人工演练。',
  'drill.noSettings': '站点 {site} 的备份策略中没有演练设置。',
  'drill.noTarget':
    '站点 {site} 无法运行演练脚本。请安装站点代理，或在“直接连接”中填写“执行命令”（站点的 target）。',
  'drill.noDatabase':
    '演练需要将副本与生产库比对，但站点 {site} 未指定数据库。请在“直接连接”中保存以数据库名结尾的连接串。',
  'drill.notSigned': '客户尚未签署站点 {site} 的演练脚本，请先提请客户签署检查集。',
  'drill.endsBeforeStart': '结束时间须晚于开始时间。',
  'drill.recoveredTo': '请填写副本中最新数据的时间，且不得晚于演练开始时间。',
  'drill.future': '演练结束后才能登记。',
  'drill.anotherOpen': '站点 {site} 的演练 {no} 尚未结束，请先完成或取消。',
  'drill.needsSettings': 'pgBackRest 演练需要填写 {names}。如需恢复转储文件，请设置 drill.restore。',
  'drill.ended': '演练 {no} 已结束。',
  'drill.noReport': '演练 {no} 尚未结束或已取消，没有报告。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'drill': '通过灾备演练验证备份可恢复',
  'drill <no>': '演练编号，如 DR-1001',
  'drill request': '发起演练，客户批准后开始',
  'drill request <site>': '站点 ID',
  'drill request --ticket': '对应的服务请求，没有则填 none（默认取未关闭的那一个）',
  'drill record': '登记人工演练，客户确认后生效',
  'drill record <site>': '站点 ID',
  'drill record --outcome': '备份是否恢复成功且数据正确',
  'drill record --backup': '所恢复的备份',
  'drill record --evidence': '实施与校验情况',
  'drill record --started-at': '开始时间，如 2026-03-01T09:00:00+08:00',
  'drill record --ended-at': '最后一项校验的结束时间',
  'drill record --recovered-to': '副本中最新数据的时间',
  'drill record --ticket': '已占用合同额度的演练申请工单',
  'drill list': '列出演练，最新的在前',
  'drill list --site': '仅限该站点',
  'drill show': '查看演练步骤及 RPO、RTO',
  'drill cancel': '取消演练并删除副本',
  'drill cancel --reason': '取消原因',
  'drill report': '保存演练报告',
  'drill report --format': '文件格式',
  'drill report --out': '输出文件',
} satisfies Translation<typeof en.help>;
