import type { contract as en } from '../../en/labels/contract.ts';
import type { Translation } from '../../translate.ts';

export const contract = {
  'clock.acknowledge': '接单确认',
  'clock.availability': '可用率',
  'clock.response': '首次响应',
  'clock.arrival': '到达现场',
  'clock.workaround': '修复或临时措施',
  'clock.resolution': '解决',
  'clock.next-response': '留言回复',
  'clock.update': '进展更新',
  'clock.triage': '分类定级',

  'clockState.running': '计时中',
  'clockState.paused': '已暂停',
  'clockState.met': '已达标',
  'clockState.breached': '已超时',
  'clockState.cancelled': '已取消',

  'creditState.proposed': '待确认',
  'creditState.agreed': '已确认',
  'creditState.applied': '已抵扣',
  'creditState.waived': '已放弃',
  'creditState.disputed': '有异议',
  'creditState.void': '已作废',
  'creditState.reversal-due': '待冲销',
  'creditState.reversed': '已冲销',

  'service.maintenance': '软件维护与版本升级',
  'service.operations': '运维与监控',
  'service.security': '数据安全与灾备',
  'service.training': '培训与知识转移',
  'service.migration': '数据迁移与上线支持',
  'service.customization': '功能定制与接口对接',
  'service.reports': '报表与BI模板',
  'service.desk': '日常服务与支持',
  'service.change': '变更管理与合规记录',
  'service.compliance': '安全更新与合规培训材料更新',
  'service.consulting': '改进咨询与架构评估',
  'service.improvement': '服务水平与持续改进',

  'improvementState.open': '进行中',
  'improvementState.done': '已完成',
  'improvementState.dropped': '已取消',

  'reviewTrigger.releveled': '级别调整',
  'reviewTrigger.held': '挂起',
  'reviewTrigger.merged': '已合并（全部复核）',
  'reviewTrigger.cancelled': '已取消（全部复核）',
  'reviewTrigger.closed-late': '超时关闭',
  'reviewTrigger.reopened': '重新打开',

  'reviewVerdict.in-order': '符合规定',
  'reviewVerdict.finding': '发现问题',

  'clockKind.sla': 'SLA',
  'clockKind.ola': 'OLA',
  'clockKind.supplier': '供应商',
  'clockKind.regulatory': '法规',

  'recalculationState.planned': '待重算',
  'recalculationState.waiting': '等待生效',
  'recalculationState.running': '进行中',
  'recalculationState.done': '已完成',
  'recalculationState.failed': '失败',

  'zeroRule.refuse': '拒绝',
  'zeroRule.bill': '另行计费',
  'zeroRule.approval': '须审批',

  'creditEvidence.breach': '超时',
  'creditEvidence.clause': '条款',
  'creditEvidence.fee': '服务费',
  'creditEvidence.cap': '上限',
  'reviewTrigger.refiled': '重新建单（全部复核）',
  'reviewTrigger.retyped': '更改类型（全部复核）',
} satisfies Translation<typeof en>;
