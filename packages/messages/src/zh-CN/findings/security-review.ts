import type { securityReview as en } from '../../en/findings/security-review.ts';
import type { Translation } from '../../translate.ts';

export const securityReview = {
  'securityReview.grantStats': '请授予 pg_read_all_stats，以查看其他角色的会话。',
  'securityReview.grantProcess': '请直接授予该账号 PROCESS 权限，以查看其他账号的会话。',
  'securityReview.noRole': '角色 {role} 不存在。',
  'securityReview.noTls': '来自 {address} 的连接未使用 TLS',
  'securityReview.mayLackTls': '允许不经 TLS 远程连接',
  'securityReview.passwordExpired': '密码已过期',
  'securityReview.passwordExpiredOn': '密码已于 {date} 过期',
  'securityReview.noLastLoginPostgres':
    'PostgreSQL 不记录 {accounts} 的最近登录时间，请改查 ERP 自己的登录记录表。',
  'securityReview.noLastLogin': '数据库不记录 {accounts} 的最近登录时间，请改查 ERP 自己的登录记录表。',
  'securityReview.erpAccount': 'ERP 账号：{why}',
  'securityReview.genericName': '使用通用名称',
  'securityReview.noHolder': '没有对应的人员',
  'securityReview.holders': '由 {count} 人共用',
  'securityReview.addresses': '正在 {count} 个地址上使用',
  'securityReview.changesGrants': '可以修改授权表',
  'securityReview.changesAudit': '可以同时修改业务数据和审计记录',
  'securityReview.noAuditLog': '审计插件和通用查询日志均未开启',
  'securityReview.triggerDisabled': '触发器 {name} 已停用',
  'securityReview.gaps': '缺少 {count} 个序号',
  'securityReview.unreadableTrail': '{table} 无法读取，或没有整数主键。',
  'securityReview.noTrail': '没有名称中含“audit”的表。',
  'securityReview.noNumberedTrail': '只能检查名称中含“audit”且带自增主键的表。',
  'securityReview.addGapsQuery': '请在 security.checks 中添加 audit-gaps，查询为：{query} OR missing IS NULL',
  'securityReview.notEncrypted': '未加密',
  'securityReview.encryptionUnknown': '备份报告均未说明是否加密。',
  'securityReview.tooManyAccounts': '账号数量超过 {max} 个。',
  'securityReview.noAccounts': '查询未返回任何账号。',
  'securityReview.erpAccountsUnchecked':
    '未检查 ERP 自身的账号，请在安全策略或产品文件中设置 `accounts` 查询。',
} satisfies Translation<typeof en>;
