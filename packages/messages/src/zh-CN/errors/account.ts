import type { account as en } from '../../en/errors/account.ts';
import type { Translation } from '../../translate.ts';

export const account = {
  'account.alreadyLinked': '该账号或外部身份已被关联。',
  'account.loginExists': '该账号或邮箱已开通登录，请更换。',
  'account.passkeyExists': '该通行密钥已注册，请使用其他设备。',
  'account.lastSecondFactor': '这是账号唯一的第二验证方式，请先设置验证器应用或其他通行密钥。',
} satisfies Translation<typeof en>;
