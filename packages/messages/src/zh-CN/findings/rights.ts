import type { rights as en } from '../../en/findings/rights.ts';
import type { Translation } from '../../translate.ts';

export const rights = {
  'rights.missing': '{side, select, source {源库} other {目标库}}用户缺少“{name}”的 {rights} 权限。',
  'rights.ledger': '目标库用户无权创建存放台账的模式“perennial”。',
  'rights.sourceRowSecurity': '“{name}”的行级安全策略对源库用户隐藏了部分行。',
  'rights.targetRowSecurity': '“{name}”的行级安全策略对目标库用户隐藏了部分行。',
  'rights.setRole': '目标库用户无法切换到角色“{name}”。',
  'rights.sessions': '源库用户无权查看其他会话的活动。',
  'rights.standbyLag': '目标库用户无权查看备库的延迟。',
  'rights.replicaLag': '源库用户无权查看复制状态和延迟。',
} satisfies Translation<typeof en>;
