import type { email as en } from '../../en/mail/email.ts';
import type { Translation } from '../../translate.ts';

export const email = {
  'email.filesLeftOut': '以下文件未作为附件保存，可在邮件原文中查看：{names}',
  'email.stillInMailbox': '该邮件未能完整收取，原件仍保留在邮箱 {address} 中。',
  'email.filesOnTicket': '以下附件过大，请在工单中下载：{names}',
} satisfies Translation<typeof en>;
