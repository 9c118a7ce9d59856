import type { service as en } from '../../en/errors/service.ts';
import type { Translation } from '../../translate.ts';

export const service = {
  'service.storeUnavailable': '数据库暂不可用，请稍后重试。',
  'service.commitUnknown':
    '保存时数据库连接中断，无法确定是否已保存。请查看记录，或使用同一 Idempotency-Key 重试。',
  'service.temporalUnavailable': '无法连接 Temporal。',
  'service.workflowTimeout': '工作流服务响应超时，可使用同一 Idempotency-Key 重试，不会重复执行。',
  'service.jobFailed': '工作进程多次尝试均未成功，请稍后使用同一 Idempotency-Key 重试。',
  'service.workflowMissing':
    '{what, select, ticket {工单} upgrade {升级} other {任务}}尚未结束，但其工作流 {workflowId} 未在 Temporal 中运行。系统通常会在两分钟内自动恢复；如未恢复，请联系运维人员执行 `perennial reconcile`。',
  'service.workflowStarting':
    '{what, select, ticket {工单} upgrade {升级} other {任务}}已保存，但其工作流尚未启动，请使用同一 Idempotency-Key 重试。',
  'service.unreachable': '暂时无法连接 {service} 服务，请稍后重试。',
} satisfies Translation<typeof en>;
