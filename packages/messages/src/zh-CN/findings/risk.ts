import type { risk as en } from '../../en/findings/risk.ts';
import type { Translation } from '../../translate.ts';

export const risk = {
  'risk.otherSubject': '审批 {no} 针对的是其他对象：{type} {id} {hash}。',
  'risk.otherPolicy': '审批 {no} 按策略 {policy} 签署，而方案要求 {required}。',
  'risk.noSignature': '审批 {no} 没有有效的签名。',
} satisfies Translation<typeof en>;
