import type { vendor as en } from '../../en/errors/vendor.ts';
import type { Translation } from '../../translate.ts';

export const vendor = {
  'vendor.emailTaken': '{email} 已在其他服务商下开通账号。',
  'vendor.notFound': '服务商 {tenant} 不存在。',
  'vendor.notAdministrator': '账号 {email} 不是 {tenant} 的管理员。',
  'vendor.noAdministrator': '{tenant} 没有管理员 {email}。现有管理员：{known}。',
  'vendor.id': '请使用 1 至 63 个小写字母、数字、_ 或 -，并以字母或数字开头。',
  'vendor.hotline': '请填写 3 至 29 位的电话号码，可含空格和连字符，如 400-820-1234。',
  'vendor.feeHidden': '该内容涉及服务费用，仅限贵司的客户负责人查看。',
  'vendor.ownFix': '不能批准本人提交的修复方案。请由其他组长批准，或驳回后由同事重新提交。',
  'vendor.policyOrRoles': '`policy` 和 `roles` 须填写且只能填写一项。',
} satisfies Translation<typeof en>;
