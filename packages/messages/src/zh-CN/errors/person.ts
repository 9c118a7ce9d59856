import type { person as en } from '../../en/errors/person.ts';
import type { Translation } from '../../translate.ts';

export const person = {
  'person.notFound': '未找到人员 {person}。',
  'person.noSuchAccount': '{person} 没有该账号。',
  'person.severalAccounts': '{person} 有多个账号，请在 `account` 中指定：{accounts}。',
  'person.emailRequired': '主数据中没有 {person} 的邮箱，请填写。',
  'person.emailTaken': '{email} 已有账号，请重置该账号，或使用其他邮箱。',
  'person.resetSelf': '不能重置自己的账号，请联系其他管理员。',
  'person.nothingToConfirm': '{person} 已可以签署，无需确认。',
  'person.confirmerInvolved': '须由账号本人和重置人以外的第三人确认。',
  'person.trainingInFuture': '培训完成日期不能晚于今天。',
  'person.ownTraining': '不能登记自己的培训记录。',
  'person.deactivated': '{person} 已停用，请先重新启用。',
  'person.deactivateSelf': '不能停用或启用本人，请联系其他管理员。',
  'person.linkNotShown': '{person} 已有账号，新的邀请链接只能通过邮件发送。',
} satisfies Translation<typeof en>;
