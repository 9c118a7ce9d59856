import type { account as en } from '../../en/mail/account.ts';
import type { Translation } from '../../translate.ts';

export const account = {
  'invitation.subject': '{portal}访问邀请',
  'invitation.text':
    '{name}，您好：\n\n您已被邀请使用{portal}。请通过以下链接设置密码，链接仅可使用一次，有效期至 {until}：\n{url}\n\n请勿转发此链接。首次登录时需绑定身份验证器应用。',
  'reset.subject': '请重新设置{portal}密码',
  'reset.text':
    '{name}，您好：\n\n管理员已为您的{portal}账号发起密码重置。请通过以下链接设置新密码，链接仅可使用一次，有效期至 {until}：\n{url}\n\n如非您本人要求，请立即联系安全管理员。',
  'recovery.subject': '找回{portal}密码',
  'recovery.text':
    '{name}，您好：\n\n请通过以下链接重新设置{portal}的密码，届时需使用身份验证器或通行密钥验证身份。链接仅可使用一次，有效期至 {until}：\n{url}\n\n如非您本人操作，请忽略本邮件，原密码不受影响。',
  'recoveryRefused.subject': '请联系我们重置密码',
  'recoveryRefused.text':
    '{name}，您好：\n\n您的账号未绑定身份验证器或通行密钥，无法自助找回密码。请联系服务台，我们核实身份后为您重置。\n\n如非您本人操作，请忽略本邮件，原密码不受影响。',
  'account.portal': '常年平台',
  'account.vendorPortal': '{vendor}服务平台',
  'account.hotline': '服务热线：{hotline}',
  'survey.subject': '诚邀您参加服务满意度调查',
  'survey.text':
    '{name}，您好：\n\n请花一分钟评价我们的服务。无需登录，{until} 前均可填写：\n{url}\n\n此链接仅供您本人使用，请勿转发。',
  'surveyReminder.subject': '提醒：服务满意度调查即将截止',
  'surveyReminder.text':
    '{name}，您好：\n\n本次满意度调查将于 {until} 截止，填写约需一分钟。我们只提醒这一次：\n{url}\n\n此链接仅供您本人使用，请勿转发。',
  'passkeyAdded.subject': '您的服务平台账号新增了通行密钥',
  'passkeyAdded.text':
    '{name}，您好：\n\n您的账号已于 {at} 新增通行密钥“{passkey}”，可用于登录和签署审批。\n\n如非您本人操作，请立即联系安全管理员。',
  'passkeyRemoved.subject': '您的服务平台账号移除了通行密钥',
  'passkeyRemoved.text':
    '{name}，您好：\n\n通行密钥“{passkey}”已于 {at} 从您的账号中移除，不能再使用。\n\n如非您本人操作，请立即联系安全管理员。',
  'portalCode.subject': '{portal}登录验证码',
  'portalCode.text':
    '{name}，您好：\n\n您的登录验证码为 {code}，{minutes} 分钟内有效，仅可使用一次，请勿告知他人。\n\n如非您本人操作，请忽略本邮件。',
  'signInCode.subject': '服务平台登录验证码',
  'signInCode.text':
    '{name}，您好：\n\n您的登录验证码为 {code}，{minutes} 分钟内有效，仅可使用一次，请勿告知他人。\n\n如非您本人操作，说明密码已泄露，请立即修改。',
  'passwordChanged.subject': '您的服务平台密码已修改',
  'passwordChanged.text':
    '{name}，您好：\n\n您的密码已修改，其他设备已退出登录。\n\n如非您本人操作，请立即联系管理员。',
  'secondFactorReset.subject': '您的服务平台身份验证器已重置',
  'secondFactorReset.text':
    '{name}，您好：\n\n管理员已重置您账号的两步验证，原有的身份验证器和通行密钥均已失效。下次登录时请重新绑定，经安全管理员核实身份后即可继续签署审批。\n\n如非您本人申请，请立即联系安全管理员。',
} satisfies Translation<typeof en>;
