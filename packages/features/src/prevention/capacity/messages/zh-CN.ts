import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'capacity-forecast.singular': '容量预测',
  'capacity-forecast.plural': '容量预测',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'capacity.resource': '资源须为 disk、database 或 users，可附加名称，例如 disk-data。',
  'capacity.probe': '采集方式须为 sql、promql、disk 或 command。',
  'capacity.tooMany': '每个站点最多 {max} 项资源。',
  'capacity.time': '采样时间须在最近 {days} 天内，且不能晚于当前时间。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'capacity': '记录并预测磁盘、数据库容量和用户数',
  'capacity <site>': '站点 ID',
  'capacity --site': '仅限此站点',
  'capacity <resource>': 'disk、database、users，或带名称的资源，如 disk-data',
  'capacity list': '列出容量预测',
  'capacity show': '查看预测及最新采样',
  'capacity add': '添加采样',
  'capacity --value': '已用量，例如 120GB 或 45',
  'capacity --max': '上限',
  'capacity --at': '采样时间',
  'capacity --replace': '覆盖当天的数值',
  'capacity set': '设置上限、提前天数或每日采集方式',
  'capacity --lead-days': '在达到上限前多少天创建工单',
  'capacity --sql': '返回已用量（及上限）的查询',
  'capacity --disk': '由站点代理测量该目录所在的磁盘',
  'capacity --promql': '返回已用量的 PromQL 查询',
  'capacity --script': '输出已用量（及上限）的脚本',
} satisfies Translation<typeof en.help>;

export const pages = {
  'save': '保存',
  'resource': '资源',
  'used': '已用量',
  'limit': '上限',
  'forecast': '预测',
  'range': '预测范围',
  'ticket': '工单',
  'growth': '日均增长',
  'since': '采样起始日',
  'sampledOn': '最新采样',
  'leadDays': '提前预警天数',
  'between': '{earliest} 至 {latest}',
  'orLater': '{earliest} 或之后',
  'chart': '{name} 的用量与预测',
  'capacity.empty': '暂无容量数据',
  'capacity.emptyHint':
    '制定巡检计划后，将每日采集数据库容量。磁盘和许可用户数需另行配置查询、脚本或录入采样。预测至少需要 14 天的数据。',
  'capacity.add': '添加资源',
  'capacity.settings': '设置',
  'capacity.sample': '录入采样',
  'capacity.at': '采样时间',
  'capacity.replace': '覆盖当天的数值',
  'capacity.unit': '单位为 GB，或用户数',
  'capacity.resourceHint': 'disk、database、users，或带名称的资源，如 disk-data',
  'capacity.probeHint': '每日执行一次，返回已用量（字节或用户数），可同时返回上限。',
  'capacity.failed': '最近一次采集失败：{error}',
} satisfies Translation<typeof en.pages>;

export const forecast = {
  'item.disk': '磁盘空间',
  'item.database': '数据库容量',
  'item.users': '许可用户数',
  'note.collecting': '采样不足，暂无法预测',
  'note.noTrend': '无明显趋势',
  'note.growing': '持续增长',
  'note.reaches': '预计 {date} 前后达到上限',
  'note.full': '已达上限',
} satisfies Translation<typeof en.forecast>;

export const texts = {
  ...forecast,

  'site': '站点',
  'capacity': '容量',
  'alarm.near.title': '{site} {resource} 预计 {date} 达到上限',
  'alarm.near.text':
    '站点 {site} 的 {resource} 已使用 {value}，上限 {limit}。预计 {date} 达到上限（范围：{earliest} 至 {latest}）。请清理或扩容。',
  'alarm.full.title': '{site} {resource} 已达上限',
  'alarm.full.text': '站点 {site} 的 {resource} 已使用 {value}，上限 {limit}。请清理或扩容。',
  'alarm.corrected': '采样值已更正，未达上限',
  'alarm.ended': '容量风险已解除',

  'cli.amount': '请填写数字，可带单位 kB、MB、GB 或 TB。',
  'alarm.high.title': '{site} {resource} 使用率已达 {percent}%',
  'alarm.high.text':
    '站点 {site} 的 {resource} 使用率已达 {percent}%，当前已使用 {value}，上限 {limit}。请清理或扩容。',
} satisfies Translation<typeof en.texts>;
