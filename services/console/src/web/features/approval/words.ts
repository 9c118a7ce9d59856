import { words } from '../../words/words.ts';

export const approvalWords = words({
  verdict: ['决定', 'Decision'],
  approve: ['批准', 'Approve'],
  reject: ['驳回', 'Reject'],
  reason: ['理由', 'Reason'],
  how: ['如何证明是您本人', 'How you prove that it is you'],
  byPassword: ['密码和动态码', 'Password and code'],
  byPasskey: [(name: string) => `通行密钥：${name}`, (name: string) => `Passkey: ${name}`],
  capacity: ['以何身份', 'In which capacity'],
  own: ['本人角色', 'In my own role'],
  onBehalfOf: [(name: string) => `代表 ${name}`, (name: string) => `On behalf of ${name}`],
  breakGlass: ['紧急批准（24 小时内须复核）', 'Emergency: approve alone, reviewed within 24 h'],
  review: ['复核紧急批准', 'Review the emergency approval'],
  toContent: ['查看将要签署的内容', 'Show what I would sign'],
});
