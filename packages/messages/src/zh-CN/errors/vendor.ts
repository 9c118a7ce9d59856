import type { vendor as en } from '../../en/errors/vendor.ts';
import type { Translation } from '../../translate.ts';

export const vendor = {
  'vendor.emailTaken': '{email} 已在其他服务商下开通账号。',
  'vendor.notFound': '服务商 {tenant} 不存在。',
  'vendor.notAdministrator': '账号 {email} 不是 {tenant} 的管理员。',
  'vendor.noAdministrator': '{tenant} 没有管理员 {email}。现有管理员：{known}。',
  'vendor.id': '请使用 1 至 63 个小写字母、数字、_ 或 -，并以字母或数字开头。',
} satisfies Translation<typeof en>;
