import type { email as en } from '../../en/errors/email.ts';
import type { Translation } from '../../translate.ts';

export const email = {
  'email.host': '请填写不带协议和端口的主机名，例如 imap.example.com。',
  'email.noPassword': '该邮箱尚未填写密码。请填写密码，或配置 OAuth2。',
  'email.oauthIncomplete': 'OAuth2 需要客户端 ID，以及客户端密钥或刷新令牌。',
  'email.tokenRefused': 'OAuth2 服务器未签发令牌：{detail}',
  'email.loginRefused':
    '邮件服务器拒绝登录：{detail}（QQ 邮箱、网易邮箱和 Gmail 需使用授权码或应用专用密码，而不是登录密码）。',
  'email.unsafeLogin':
    '邮件服务器提示“Unsafe Login”。请在网易邮箱设置中开启 IMAP 服务，并使用授权码作为密码。',
  'email.noFolder': '邮箱中没有文件夹 {folder}。',
  'email.connectionFailed': '连接 {server} 失败：{detail}',
  'email.noTls': '不允许以不加密的方式连接 {server}。请使用 TLS，或请运维人员将其加入 {setting}。',
  'email.privateHost': '{server} 不是公网地址。请运维人员将其加入 {setting}。',
  'email.notRfc822': '请以 Content-Type message/rfc822 发送邮件原文，而不是 {type}。',
  'email.empty': '请求体为空，请发送邮件原文。',
  'email.tooLarge': '邮件超过 {megabytes} MB，未被接收。大文件请另行发送。',
  'email.keyOnly': '渠道的 API 密钥只能通过 POST /v1/inbound/email 提交邮件。',
  'email.keyRole': '渠道的 API 密钥须使用 agent 角色，且不能关联人员。',
  'email.noGateway': '邮件网关 {id} 不存在或已停用。',
} satisfies Translation<typeof en>;
