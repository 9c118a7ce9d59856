import type { healthCheck as en } from '../../en/errors/health-check.ts';
import type { Translation } from '../../translate.ts';

export const healthCheck = {
  'capacity.resource': '资源须为 disk、database 或 users，可附加名称，例如 disk-data。',
  'capacity.probe': '采集方式须为 sql、promql 或 command。',
  'capacity.tooMany': '每个站点最多 {max} 项资源。',
  'capacity.time': '采样时间须在最近 {days} 天内，且不能晚于当前时间。',
  'healthCheck.probe':
    'probe 类检查项必须配置探测，table-growth 必须配置 SQL 查询；除 certificate 外，其他类型不能配置探测。',
  'healthCheck.resource': '只有 capacity 类检查项需要且必须指定资源。',
  'healthCheck.bounds': '查询类检查项须设置下限或上限，且下限不能大于上限。',
  'healthCheck.duplicate': '检查项的 ID 不能重复。',
  'healthCheck.weekday': '每周巡检的日期须为 1（周一）至 7（周日）。',
  'healthCheck.noSites': '客户 {customer} 还没有站点，请先新增站点。',
  'healthCheck.notInForce': '合同 {contract} 当前不在有效期内。',
  'healthCheck.noItem': '巡检 {no} 中没有站点 {site} 的检查项 {item}。',
  'healthCheck.noTuning': '巡检 {no} 中没有调优措施 {action}。',
  'healthCheck.notDone': '请先将措施 {action} 标记为已完成，或填写实测的响应时间。',
  'healthCheck.noResponseTime': '站点 {site} 的监控在此期间没有响应时间数据，请填写实测值。',
  'customization.cannot.estimate': '{no} 正在等待客户签署或已结束，不能评估工时。',
  'customization.cannot.deliver': '{no} 须在客户批准工时评估后才能交付，且不能重复交付。',
  'customization.cannot.withdraw': '{no} 正在等待客户签署或已结束，不能撤回。',
  'customization.hours': '客户批准的工时为 {max} 小时。如需增加，请重新提交评估。',
  'customization.product': '站点 {site} 仅安装了以下产品：{products}。',
  'customization.kindOrInterfaces': '请指定接口类型或接口列表，二者选其一。',
  'customization.noInterfaces': '没有受影响的接口：无匹配项，或均已是 {version} 版本。',
  'customization.ownGate': '该审批由巡检或定制开发自动发起。',
} satisfies Translation<typeof en>;
