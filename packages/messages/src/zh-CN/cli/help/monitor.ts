import type { monitor as en } from '../../../en/cli/help/monitor.ts';
import type { Translation } from '../../../translate.ts';

export const monitor = {
  'monitor': '监控项、站点状态与可用率',
  'monitor <site>': '站点标识',
  'monitor <id>': '监控项标识',
  'monitor <file>': 'YAML 或 JSON 文件',
  'monitor --from': '开始时间，如 2026-03-01T00:00:00+08:00',
  'monitor --to': '结束时间（默认为当前时间）',
  'monitor status': '查看各站点的当前状态',
  'monitor list': '列出监控项及其状态',
  'monitor show': '查看监控项及其最近结果',
  'monitor put': '试运行并新增或替换监控项',
  'monitor remove': '删除监控项',
  'monitor new-url': '重新生成心跳上报地址',
  'monitor history': '查看监控项的状态历史（默认最近 24 小时）',
  'monitor availability': '查看各站点的可用率，或单个站点的时段明细（默认最近 30 天）',
  'monitor request-signature': '请客户签署站点的检查集',
  'monitor template': '监控模板',
  'monitor template <id>': '模板标识',
  'monitor template example': '输出模板示例',
  'monitor template list': '列出模板',
  'monitor template put': '新增或替换模板',
  'monitor template apply': '在站点新增、更新或删除模板的监控项',
  'monitor template apply <sites>': '站点标识（默认为已安装该产品或已应用该模板的全部站点）',
  'monitor template remove': '删除模板',
} satisfies Translation<typeof en>;
