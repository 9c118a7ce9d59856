import type { ticket as en } from '../../en/labels/ticket.ts';
import type { Translation } from '../../translate.ts';

export const ticket = {
  'ticketState.new': '新建',
  'ticketState.triaged': '已分类',
  'ticketState.responded': '已响应',
  'ticketState.in-progress': '处理中',
  'ticketState.waiting': '已挂起',
  'ticketState.approving': '审批中',
  'ticketState.verifying': '验证中',
  'ticketState.resolved': '已解决',
  'ticketState.closed': '已关闭',
  'ticketState.cancelled': '已取消',

  'ticketType.incident': '故障',
  'ticketType.request': '服务请求',
  'ticketType.question': '咨询',

  'impact.site': '整个站点',
  'impact.module': '整个模块',
  'impact.department': '一个部门',
  'impact.user': '个别用户',

  'urgency.critical': '紧急（业务中断）',
  'urgency.high': '高（业务严重受影响）',
  'urgency.normal': '一般',
  'urgency.low': '低',

  'category.configuration': '配置',
  'category.data': '数据',
  'category.interface': '接口',
  'category.code': '程序缺陷',
  'category.customization': '功能定制',
  'category.report': '报表',
  'category.training': '培训',
  'category.advice': '咨询',
  'category.upgrade': '版本升级',
  'category.inspection': '巡检与容量评估',
  'category.drill': '灾备演练',
  'category.migration': '数据迁移',
  'category.compliance': '合规材料更新',
  'category.improvement': '服务改进',
  'category.unclassified': '未分类',

  'channel.phone': '电话',
  'channel.email': '邮件',
  'channel.wecom': '企业微信',
  'channel.portal': '门户',
  'channel.api': 'API',
  'channel.alert': '监控告警',

  'holdTarget.customer': '客户回复',
  'holdTarget.vendor': '第三方供应商回复',
  'holdTarget.window': '约定的维护窗口',

  'checkKind.function': '功能验证',
  'checkKind.data': '数据一致性',
  'checkKind.regression': '回归测试',

  'checkResult.pass': '通过',
  'checkResult.fail': '未通过',
  'checkResult.inconclusive': '无法判定',
} satisfies Translation<typeof en>;
