import type { email as en } from '../../en/errors/email.ts';
import type { Translation } from '../../translate.ts';

export const email = {
  'email.host': '请填写不带协议和端口的主机名，例如 imap.example.com。',
  'email.noHost': '请选择邮件服务商，或填写 IMAP 服务器。',
  'email.noDirectory': 'Microsoft 365 需要填写应用注册中的目录（租户）ID。',
  'email.downloadedLater': '该邮件随后已收取成功，并作为单独的消息处理。',
  'email.test.disabled': '渠道已停用，未发送测试邮件。',
  'email.test.notListening':
    '登录成功，但通知服务尚未完成对该邮箱的收取。请确认通知服务正在运行，然后重新测试。',
  'email.test.failed': '测试邮件未能通过 SMTP_URL 送达：{detail}',
  'email.test.paused': '发信已暂停，测试邮件正在排队：{detail}',
  'email.test.queued': '测试邮件尚未发出，请确认通知服务正在运行。',
  'email.test.notBack':
    '测试邮件 {code} 已发往 {address}，但尚未收到。如果“全部消息”中一直没有出现，请检查垃圾邮件文件夹和转发规则。',
  'email.noPassword': '该邮箱尚未填写密码。请填写密码，或配置 OAuth2。',
  'email.oauthIncomplete': 'OAuth2 需要客户端 ID，以及客户端密钥或刷新令牌。',
  'email.tokenRefused': 'OAuth2 服务器未签发令牌：{detail}',
  'email.loginRefused':
    '邮件服务器拒绝登录：{detail}（QQ 邮箱、网易邮箱和 Gmail 需使用授权码或应用专用密码，而不是登录密码）。',
  'email.unsafeLogin':
    '邮件服务器提示“Unsafe Login”。请在网易邮箱设置中开启 IMAP 服务，并使用授权码作为密码。',
  'email.noFolder': '邮箱中没有文件夹 {folder}。',
  'email.connectionFailed': '连接 {server} 失败：{detail}',
  'email.publicWithoutTls': '{server} 是公网地址，登录必须加密。请改用 TLS 或 STARTTLS。',
  'email.noTls': '不允许以不加密的方式连接 {server}。请使用 TLS，或请运维人员将其加入 {setting}。',
  'email.privateHost': '{server} 不是公网地址。请运维人员将其加入 {setting}。',
  'email.notRfc822': '请以 Content-Type message/rfc822 发送邮件原文，而不是 {type}。',
  'email.empty': '请求体为空，请发送邮件原文。',
  'email.tooLarge': '邮件超过 {megabytes} MB，未被接收。大文件请另行发送。',
  'email.keyOnly': '渠道的 API 密钥只能通过 POST /v1/inbound/email 提交邮件。',
  'email.keyRole': '渠道的 API 密钥须使用 agent 角色，且不能关联人员。',
  'email.noGateway': '邮件网关 {id} 不存在或已停用。',
} satisfies Translation<typeof en>;
