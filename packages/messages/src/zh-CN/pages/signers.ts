import type { signer as en } from '../../en/pages/signers.ts';
import type { Translation } from '../../translate.ts';

export const signer = {
  'policy': '审批策略',
  'preset.small-team': '小团队审批策略',
  'emergency.pending': '紧急批准，待复核',
  'emergency.overdue': '紧急批准，复核已超时',
  'emergency.approved': '紧急批准，已复核',
  'emergency.rejected': '紧急批准，复核未通过',
  'statement': '本审批适用小团队审批策略：申请人不得签署，但可执行；某一角色无人可签时，由其他同事代行。',
  'quarter': '本期有 {count} 项审批适用小团队审批策略',
  'nobody': '无人可签署：{roles}',
  'why': '签署人须持有该角色且培训在有效期内，不能是申请人，且每人只能签署一次。',
  'alternative': '可改由以下角色签署：{roles}。',
  'willSign': '按小团队审批策略，由以下角色签署：{roles}。',
  'grant': '前往授予角色',
  'askAdministrator': '请联系服务商管理员授予该角色。',
  'reviewer': '报告签署角色',
  'withdrawn.renewal': '此续约确认已撤回，无须处理。',
  'withdrawn.quarterly-report': '报告已直接发给客户，无须再签署。',
  'withdrawn.document': '该版本已撤回或放弃，无须再签署。',
  'mail.subject': '无人可签署：{title}',
  'mail.text': '审批“{title}”目前无法完成。请管理员在“系统管理 > 人员”中授予该角色。',
} satisfies Translation<typeof en>;
