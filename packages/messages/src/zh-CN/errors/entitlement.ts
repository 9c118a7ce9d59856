import type { entitlement as en } from '../../en/errors/entitlement.ts';
import type { Translation } from '../../translate.ts';

export const entitlement = {
  'entitlement.requestMismatch': '本次超额申请与此前的申请冲突。',
  'entitlement.hours': '{hours} 小时',
  'entitlement.notIncluded': '合同不包含“{service}”服务。',
  'entitlement.left': '“{service}”服务在 {period} 期内的额度为 {limit}，剩余 {free}。',
  'entitlement.otherApproval': '另一额度的审批 {no} 正在进行，请在审批结束后重新提交。',
  'entitlement.approvalRequested': '已发起审批 {no}，请在签署后（`perennial approve {no}`）重新提交。',
  'entitlement.lowerEstimate': '预估工时请勿超过 {amount}。',
  'entitlement.remedy': '您可以关闭或取消占用额度的工单或任务、等到下一期，或修订合同 {contract}。',
  'entitlement.seeUsage': '额度使用情况见控制台的合同页面：/contracts/{contract}',
  'entitlement.exhausted': '{left}{remedies}',
  'entitlement.workEndsEarly': '工作的结束时间早于开始时间，请对调。',
  'entitlement.badUnits': '数量 {units} 无效，请填写不小于 0 的整数。',
  'entitlement.wrongCounter': '该额度占用属于 {counter}，而非 {key}。',
  'entitlement.whichRequest':
    '本次工作对应该客户的哪个服务请求：{requests}？请用 --ticket 指定（API：ticket）；都不是则填 none。',
  'entitlement.wrongRequest': '{ticket} 不是本方案所涉客户的、类别为“{category}”的未关闭服务请求。',
  'entitlement.notInForce': '合同 {contract} 不属于该客户，或当天不在合同期内。',
  'entitlement.nothingToSign': '合同 {contract} 没有待签署的重算。',
} satisfies Translation<typeof en>;
