import type { contractYear as en } from '../../en/errors/contract-year.ts';
import type { Translation } from '../../translate.ts';

export const contractYear = {
  'contractYear.notFound':
    '合同年度 {id} 不存在。其 ID 由合同 ID 和起始日期的年份组成，例如 acme-service.2026。',
  'obligation.date': '请按 YYYY-MM-DD 填写日期；每年重复的日期写作 MM-DD，02-29 须写明年份。',
  'obligation.everyOrDates': '{kind} 只能填写 `every` 或 `dates` 其中之一。',
  'obligation.excluded': '无法安排 {kind}：合同不包含服务 {key}。请包含该服务，或删除此条款。',
  'obligation.quarterly': '季度评估报告按自然季度生成，`every` 只能是 quarter 或 never。',
  'obligation.outsideTerm': '无法安排 {date}：该日期不在 {from} 至 {to} 之间。',
  'obligation.once': '{kind} 每年最多一次。请每年只填写一个日期，或将 `every` 设为 year 或 never。',
  'obligation.termTooShort':
    '无法安排 {kind}：合同期 {from} 至 {to} 不足其周期的一半。请缩短周期，或改用 `dates`。',
  'obligation.overEntitlement':
    '无法每年安排 {count} 次 {kind}：服务 {key} 每年的额度为 {limit}，用完即拒绝。请提高额度、修改 `atZero`，或减少次数。',
  'obligation.notStaff': '{person} 不是服务商的在职人员。请先新增该人员，或改填他人。',

  'problemRecord.notAnIncident': '工单 {no} 不是故障或告警，不能关联到问题。',
  'problemRecord.tooMany': '一个问题最多可包含 {max} 条此类记录，请另建问题。',
  'problemRecord.wrongState': '问题 {no} 当前状态为 {state}，此操作要求状态为 {allowed}。',
  'problemRecord.method': '请填写“五个为什么”的追问过程，或按类别填写成因。',
  'problemRecord.needsCause': '请先填写 {no} 的根本原因，再标记为已解决。',
  'problemRecord.needsIncident': '请先为 {no} 关联故障工单。',
  'problemRecord.needsAction': '{no} 至少需要一项已完成的纠正措施或预防措施。',
  'problemRecord.openActions': '请先完成或放弃以下措施：{actions}。',
  'problemRecord.whichContract': '请指定某个关联工单所属的合同：{contracts}。',
  'problemRecord.namesCustomer': '客户可以看到这段文字，但其中提到了属于其他客户的“{name}”，请删除。',
  'problemRecord.hasKnownError': '{no} 已有已知错误文章 {article}，请直接编辑该文章。',
  'problemRecord.notLinked': '工单 {ticket} 未关联到 {no}。',
  'problemRecord.notChecked': '{no} 尚未进行效果验证，验证日期为 {date}。',
} satisfies Translation<typeof en>;
