/** The metric dictionary 指标字典. Who changes a formula here changes it everywhere; reports already sealed keep their figures. */
import type { MetricDefinition, MetricId, Words } from './rules.ts';

const events: Words = { zh: '工单事件记录', en: 'events of tickets' };
const clocks: Words = { zh: '工单的服务时钟', en: 'service clocks of tickets' };
const changes: Words = { zh: '变更登记', en: 'change register' };

export const metrics: Record<MetricId, MetricDefinition> = {
  'tickets-opened': {
    name: { zh: '新建工单数', en: 'Tickets opened' },
    definition: {
      zh: '期间内上报的工单，含后来取消的',
      en: 'Tickets reported in the period, those cancelled later included',
    },
    formula: { zh: '期间内“已上报”事件的数量', en: 'number of "opened" events in the period' },
    unit: 'count',
    source: events,
    owner: 'lead',
  },
  'tickets-resolved': {
    name: { zh: '解决工单数', en: 'Tickets resolved' },
    definition: {
      zh: '期末处于已解决状态且在期间内解决的工单；重新打开的不计',
      en: 'Tickets resolved in the period and still so at its end: one that was reopened does not count',
    },
    formula: {
      zh: '最后一次“已解决”在期间内、其后没有“重新打开”的工单数',
      en: 'tickets whose last "resolved" lies in the period with no "reopened" after it',
    },
    unit: 'count',
    source: events,
    owner: 'lead',
  },
  'backlog': {
    name: { zh: '未解决工单', en: 'Backlog' },
    definition: {
      zh: '期末既未解决也未取消的工单',
      en: 'Tickets neither resolved nor cancelled at the end of the period',
    },
    formula: { zh: '期末未解决的工单数', en: 'number of tickets unresolved at the end' },
    unit: 'count',
    source: events,
    owner: 'lead',
  },
  'backlog-age': {
    name: { zh: '未解决工单时长', en: 'Age of the backlog' },
    definition: {
      zh: '未解决的工单自上报起已过的时间',
      en: 'How long the tickets of the backlog have been open',
    },
    formula: {
      zh: '期末 − 上报时刻；平均值、中位数、第 90 百分位',
      en: 'end of the period − reported; mean, median, 90th percentile',
    },
    unit: 'duration',
    source: events,
    owner: 'lead',
  },
  'sla-attainment': {
    name: { zh: '服务时效达成率', en: 'SLA attainment' },
    definition: {
      zh: '期间内到期的承诺中按时兑现的比例；没有到期承诺时不给出数值',
      en: 'Share of the promises due in the period that were kept; where nothing was due there is no figure',
    },
    formula: {
      zh: '按时兑现 ÷（按时兑现 + 违约），向下取三位小数',
      en: 'kept ÷ (kept + broken), floored to three decimals',
    },
    unit: 'percent',
    source: clocks,
    owner: 'lead',
  },
  'first-response-time': {
    name: { zh: '首次响应时间', en: 'First response time' },
    definition: {
      zh: '期间内首次响应的工单，从上报到首次响应的自然时间',
      en: 'For tickets first answered in the period: time by the clock on the wall from report to first response',
    },
    formula: {
      zh: '首次响应 − 上报；平均值、中位数、第 90 百分位',
      en: 'first response − reported; mean, median, 90th percentile',
    },
    unit: 'duration',
    source: events,
    owner: 'lead',
  },
  'resolution-time': {
    name: { zh: '解决时间', en: 'Resolution time' },
    definition: {
      zh: '期间内解决的工单，从上报到解决的自然时间，不含等待客户的时间',
      en: 'For tickets resolved in the period: time from report to solution, less the time the customer was waited for',
    },
    formula: {
      zh: '解决 − 上报 − 等待客户；平均值、中位数、第 90 百分位',
      en: 'resolved − reported − waiting for the customer; mean, median, 90th percentile',
    },
    unit: 'duration',
    source: events,
    owner: 'lead',
  },
  'handling-efficiency': {
    name: { zh: '工单处理效率', en: 'Ticket handling efficiency' },
    definition: {
      zh: '期间内需要处理的工单中已解决的比例',
      en: 'Share of the tickets there were to work on in the period that was resolved',
    },
    formula: {
      zh: '解决工单数 ÷（解决工单数 + 期末未解决）',
      en: 'resolved ÷ (resolved + backlog at the end)',
    },
    unit: 'percent',
    source: events,
    owner: 'lead',
  },
  'first-contact-resolution': {
    name: { zh: '一次解决率', en: 'First-contact resolution' },
    definition: {
      zh: '解决的工单中，解决前客户无需再次联系、也未重新打开的比例',
      en: 'Share of the resolved tickets whose customer did not have to write again before the solution, and which were never reopened',
    },
    formula: {
      zh: '解决前无客户消息且无“重新打开”的工单 ÷ 解决工单数',
      en: 'resolved tickets without a customer message before and without "reopened" ÷ resolved',
    },
    unit: 'percent',
    source: events,
    owner: 'lead',
  },
  'reopen-rate': {
    name: { zh: '重新打开率', en: 'Reopen rate' },
    definition: {
      zh: '期间内给出的解决方案中被重新打开的比例',
      en: 'Share of the solutions given in the period that did not hold',
    },
    formula: {
      zh: '期间内解决后又在期内重新打开的次数 ÷ 期间内“已解决”的次数',
      en: '"resolved" in the period followed by "reopened" within it ÷ all "resolved" in the period',
    },
    unit: 'percent',
    source: events,
    owner: 'qa',
  },
  'faults-by-class': {
    name: { zh: '故障分布（类别）', en: 'Faults by class' },
    definition: {
      zh: '期间内上报的故障按缺陷类别的分布',
      en: 'Incidents and alerts reported in the period, by kind of defect',
    },
    formula: {
      zh: '按类别计数；期末未分类的单列',
      en: 'count by class; what was not classified at the end stands for itself',
    },
    unit: 'count',
    source: events,
    owner: 'qa',
  },
  'faults-by-module': {
    name: { zh: '故障分布（模块）', en: 'Faults by module' },
    definition: {
      zh: '期间内上报的故障按模块的分布',
      en: 'Incidents and alerts reported in the period, by module',
    },
    formula: { zh: '按模块计数，由多到少', en: 'count by module, the most first' },
    unit: 'count',
    source: events,
    owner: 'qa',
  },
  'change-success-rate': {
    name: { zh: '变更成功率', en: 'Change success rate' },
    definition: {
      zh: '期间内结束的已实施变更中未回滚的比例',
      en: 'Share of the changes carried out and ended in the period that were not rolled back',
    },
    formula: { zh: '已关闭 ÷（已关闭 + 已回滚）', en: 'closed ÷ (closed + rolled back)' },
    unit: 'percent',
    source: changes,
    owner: 'qa',
  },
  'rollback-success-rate': {
    name: { zh: '变更回滚成功率', en: 'Rollback success rate' },
    definition: {
      zh: '期间内尝试的回滚中，经核对与变更前一致的比例；无法核对的不算成功',
      en: 'Share of the rollbacks tried in the period after which everything measured was as before; one not measured is no success',
    },
    formula: { zh: '核对一致的回滚 ÷ 全部回滚', en: 'rollbacks verified equal ÷ rollbacks tried' },
    unit: 'percent',
    source: changes,
    owner: 'qa',
  },
  'change-lead-time': {
    name: { zh: '变更前置时间', en: 'Lead time of changes' },
    definition: {
      zh: '期间内成功关闭的变更，从登记到完成所用的时间；站点升级从方案签署通过起算',
      en: 'How long changes that were closed in the period took from being opened to being done; the upgrade of a site, from its plan being signed',
    },
    formula: {
      zh: '关闭时刻 − 登记时刻（升级为方案签署通过的时刻）；取平均值、中位数和 90 分位',
      en: 'closed − opened (of an upgrade: its plan signed); mean, median and 90th percentile',
    },
    unit: 'duration',
    source: { zh: '变更登记，升级方案的审批', en: 'change register, approvals of upgrade plans' },
    owner: 'qa',
  },
  'satisfaction': {
    name: { zh: '客户满意度', en: 'Customer satisfaction' },
    definition: { zh: '客户在关闭工单时给出的评分', en: 'Ratings customers give when a ticket is closed' },
    formula: { zh: '4 分和 5 分的评分 ÷ 全部评分', en: 'ratings of 4 and 5 ÷ all ratings' },
    unit: 'percent',
    source: { zh: '关闭工单时的评分', en: 'ratings at closing' },
    owner: 'project-manager',
  },
  'service-credits': {
    name: { zh: '服务抵扣', en: 'Service credits' },
    definition: {
      zh: '因期间内到期而未兑现的承诺产生的抵扣，作废的除外',
      en: 'Granted for promises due in the period and broken; void ones left out',
    },
    formula: { zh: '各项抵扣金额之和（封顶之后）', en: 'sum of the credits after their caps' },
    unit: 'money',
    source: { zh: '服务抵扣记录', en: 'credit records' },
    owner: 'project-manager',
  },
  'entitlement-use': {
    name: { zh: '服务用量', en: 'Use of services' },
    definition: {
      zh: '年服务费所含各项服务在合同周期内已用、预留和剩余的数量',
      en: 'Used, reserved and left of each service the annual fee covers, in its own period',
    },
    formula: { zh: '已用 + 预留 + 剩余 = 额度', en: 'used + reserved + left = granted' },
    unit: 'units',
    source: { zh: '合同用量计数', en: 'counters of the contract' },
    owner: 'project-manager',
  },
  'services-used': {
    name: { zh: '服务使用价值', en: 'Services used at list price' },
    definition: {
      zh: '期间内上报的工单所用服务，按合同单价计算；合同没有单价的服务不计',
      en: 'What the tickets reported in the period drew on services, at the rates of the contract; services without a rate are left out',
    },
    formula: { zh: '各工单用量 × 合同单价之和', en: 'sum of what each ticket used × its rate' },
    unit: 'money',
    source: { zh: '工单的服务用量', en: 'what tickets hold of services' },
    owner: 'project-manager',
  },
};
