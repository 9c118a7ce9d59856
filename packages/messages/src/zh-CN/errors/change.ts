import type { change as en } from '../../en/errors/change.ts';
import type { Translation } from '../../translate.ts';

export const change = {
  'change.noticeRequired':
    '客户 {customer} 的合同要求提前通知，请先发布变更通知：POST /v1/changes/{no}/announce',
  'change.noticeRunning': '客户 {customer} 的通知期至 {until} 结束，请在此之后开始。',
  'change.repeatOriginal': '该变更本身是重复执行的，请改为重复其模板变更 {model}。',
  'change.notRepeatable': '变更 {no} 未获准重复执行，请以 `repeatable` 重新创建。',
  'change.modelFailed': '变更 {no} 已回退或未生效，请重新审批模板变更。',
  'change.modelOpen': '变更 {no} 的状态为 {state}，请先关闭。',
  'change.modelExpired': '变更 {no} 已超过一年，请重新审批。',
  'change.refused': '变更 {no} 的状态为 {state}。{cause}',
  'change.sitesRequired': '请至少填写一个站点。',
  'change.kind': '请选择 configuration、interface 或 data-fix。升级会自动创建变更记录。',
  'change.emergencyModel': '紧急变更不能作为模板，请删除此项，或按常规变更提交。',
  'change.checksRequired': '请至少记录一项检查。',
  'change.noticeNotFound': '变更通知 {no} 不存在。',
  'change.otherCustomer': '站点 {site} 属于客户 {customer}。变更须由各客户的负责人签署，请按客户分别创建。',
  'change.approvalRequired': '变更 {no} 的状态为 {state}，请先发起审批：POST /v1/changes/{no}/approve',
  'change.notFound': '变更 {no} 不存在。',
  'change.ofUpgrade': '变更 {no} 由升级 {upgrade} 实施，请在该升级上操作。',
  'change.numberFormat': '请填写变更编号，例如 C-1001。',
  'change.siteNotCovered': '变更 {no} 的审批不包含站点 {site}，请为其另建变更。',
  'change.cannotRepeat': '变更 {no} 不能重复执行。{cause}',
} satisfies Translation<typeof en>;
