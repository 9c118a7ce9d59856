import type { auditGrant as en } from '../../en/errors/audit-grant.ts';
import type { Translation } from '../../translate.ts';

export const auditGrant = {
  'auditGrant.expired': '您的审计授权已过期，请向管理员或安全管理员重新申请。',
  'auditGrant.revoked': '您的审计授权已被撤销，请向管理员或安全管理员重新申请。',
  'auditGrant.required': '尚未为您指定审计期间，请联系管理员重新授予审计员角色并填写期间。',
  'auditGrant.periodRequired': '请填写审计员可查阅的期间，如 2026 或 2026-03-01..2027-02-28。',
  'auditGrant.periodUnexpected': '只有审计员角色需要填写期间。',
  'auditGrant.scope':
    '您的审计授权不包含{scope, select, export {导出} other {查阅}}权限，请向管理员或安全管理员申请。',
  'auditGrant.self': '不能为自己授予审计权限，请联系其他管理员。',
  'auditGrant.expiry': '必须是未来一年以内的时间。',
  'auditGrant.scopesRequired': '请选择 read、export 或两者。',
  'auditGrant.notFound': '审计授权 {id} 不存在。',
  'auditGrant.unknownHolder': '{person} 既不是人员，也不是审计员密钥。',
  'auditGrant.period': '您的审计授权范围为 {granted}，未完整覆盖 {period}，请选择授权范围内的期间。',
} satisfies Translation<typeof en>;
