import type { monitor as en } from '../../en/errors/monitor.ts';
import type { Translation } from '../../translate.ts';

export const monitor = {
  'monitor.notFound': '站点 {site} 没有监控项 {id}。',
  'monitor.templateNotFound': '监控模板 {id} 不存在。',
  'monitor.refused': '监控项 {id} 试运行未通过：{evidence}',
  'monitor.timeoutTooLong': '监控项的超时时间不能超过 {max} 毫秒。',
  'monitor.hasNoValue': 'HTTP 和 TCP 检测没有测量值，请用 slowerThanMs 代替 above 和 below。',
  'monitor.needsThreshold': '该监控项需要设置测量值阈值，请填写 above 或 below。',
  'monitor.alwaysFails': '任何测量值都会超出该阈值，below 应小于 above。',
  'monitor.duplicateIds': '模板中各监控项的 ID 不能重复。',
  'monitor.tooMany': '每个站点最多 {max} 个监控项。',
  'monitor.unknownDependency': '监控项 {id} 依赖的 {missing} 不存在或将被删除，请先新增该监控项或取消依赖。',
  'monitor.cycle': '监控项 {id} 存在循环依赖，请取消其中一项依赖。',
  'monitor.unknownInterface': '站点 {site} 没有接口 {id}，请先在接口台账中登记。',
  'monitor.unknownCalendar': '日历 {calendar} 不存在。',
  'monitor.reasonNeeded': '修改或删除 {id} 需要填写原因。',
  'monitor.notHeartbeat': '监控项 {id} 不是心跳监控，没有上报地址。',
  'monitor.badToken': '心跳上报地址无效，请在监控项页面重新生成。',
  'monitor.period': '请填写年度、季度或月份，如 2026、2026-Q1 或 2026-03。',
  'monitor.range': '请填写 period，或填写 from 和 to；结束时间须晚于开始时间，跨度不超过 400 天。',
} satisfies Translation<typeof en>;
