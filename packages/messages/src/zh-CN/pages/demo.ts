import type { demo as en } from '../../en/pages/demo.ts';
import type { Translation } from '../../translate.ts';

export const demo = {
  'title': '演示导览',
  'hide': '收起导览',
  'switch': '切换角色',
  'intro': '点击任一步，即以相应角色打开对应页面。',
  'preparing': '正在后台准备真实的运行记录，首次启动后需等待几分钟。',
  'unavailable': '此步骤暂不可用：{problem}',
  'ticket': '响应 P1 工单',
  'ticket.hint': 'Acme 的仓库已停摆。请依次接单、分类并给出初步方案，各项 SLA 计时会随之停止。',
  'cutover': '签署割接',
  'cutover.hint':
    '您现在是客户负责人。数据已载入并通过验证，质量负责人已签署。您签署后，演示中的组长将执行割接；再次点击这一步可查看结果。',
  'rollback': '观察站点回退',
  'rollback.hint':
    '您现在是组长。如尚未签署，请点击“查看审批”并签署，再回到这一步：第二个站点将因校验未通过而自动回退。',
  'temporal': '在 Temporal UI 中跟踪',
  'temporal.hint': '在新标签页中查看这次升级的工作流，每个批次和站点都是一个子工作流。',
  'year': '查看合同年度',
  'year.hint': '查看合同约定的各项服务：哪些已交付，哪些待完成，以及相应的凭据。',
  'fill': '演示：自动填写密码和验证码',
  'waiting': '每个验证码只能使用一次，获取下一个最多需等待 30 秒。',
} satisfies Translation<typeof en>;
