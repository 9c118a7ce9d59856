import type { accountChange as en } from '../../en/mail/account-change.ts';
import type { Translation } from '../../translate.ts';

export const accountChange = {
  'subject': '账号变更通知：{name}',
  'text':
    '{name}：{change}。\n\n如果您对此并不知情，请立即联系服务商。此后该人员的签名和确认记录旁会显示这项变更。',
  'address': '服务商修改了联系方式',
  'invitation': '服务商查看了邀请链接，或将邀请发往了其他邮箱',
  'password': '服务商重置了密码',
  'secondFactor': '服务商重置了二次验证',
  'singleSignOn': '账号已关联服务商配置的单点登录',
  'owner': '服务商将其增设为客户负责人，可代表客户签署',
  'ownerRemoved': '服务商已不再将其列为客户负责人',
  'title': '密钥与账号变更',
  'keys': '服务商为贵司签发的 API 密钥',
  'changes': '服务商对贵司账号的变更',
  'none': '暂无',
  'authorise': '授权',
  'withdraw': '撤销授权',
  'authoriseHint':
    '授权后，持有此密钥即可以 {name} 的名义同意远程协助、签署现场报告、填写问卷和确认阅读。请注意，服务商接触过此密钥。',
} satisfies Translation<typeof en>;
