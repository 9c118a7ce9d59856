import type { approval as en } from '../../en/labels/approval.ts';
import type { Translation } from '../../translate.ts';

export const approval = {
  'role.agent': '客服',
  'role.lead': '组长',
  'role.engineer': '工程师',
  'role.customer': '客户',
  'role.qa': '质量负责人(QA)',
  'role.project-manager': '项目经理',
  'role.customer-owner': '客户负责人',
  'role.administrator': '管理员',
  'role.security-administrator': '安全管理员',
  'role.auditor': '审计员',
  'role.system': '系统',

  'approvalState.pending': '待签署',
  'approvalState.approved': '已批准',
  'approvalState.executing': '已批准并执行',
  'approvalState.rejected': '已驳回',
  'approvalState.expired': '已撤销或过期',
  'approvalState.withdrawn': '已撤回',

  'meaning.prepared': '编制',
  'meaning.reviewed': '审核',
  'meaning.approved': '批准',
  'meaning.executed': '执行',
  'meaning.accepted': '验收',
  'meaning.rejected': '驳回',

  'gate.load': '数据载入',
  'gate.go-no-go': '割接决策',
  'gate.reconciliation': '期初对账单',
  'gate.rollback-late': '超期回退',
  'gate.scratch': '临时副本演练',
  'gate.waiver': '演练豁免',
  'gate.rows': '排除隔离行',
  'gate.risk': '接受风险',

  'approvalVerdict.approve': '同意',
  'approvalVerdict.reject': '驳回',

  'voidReason.revoked': '已撤回',
  'voidReason.record-changed': '因记录修改而作废',

  'securityState.open': '待复核',
  'securityState.reviewed': '已复核',

  'securityEvent.lockout': '账号锁定',
  'securityEvent.denied': '越权访问',
  'securityEvent.key-created': '创建密钥',
  'securityEvent.key-used-after-revocation': '使用已吊销的密钥',
  'securityEvent.key-used-after-expiry': '使用已过期的密钥',
  'securityEvent.grant': '角色变更',
  'securityEvent.reset': '重置凭据',
  'securityEvent.identity-provider': '身份提供方变更',
  'securityEvent.sign-in-refused': '登录被拒',
  'securityEvent.break-glass': '紧急批准',
  'securityEvent.signature-refused': '签名被拒',
  'securityEvent.passkey-counter': '通行密钥疑似被复制',
  'securityEvent.erasure': '删除个人信息',
  'securityEvent.agent-refused': '站点代理被拒',
  'securityEvent.integrity-failure': '完整性校验失败',
} satisfies Translation<typeof en>;
