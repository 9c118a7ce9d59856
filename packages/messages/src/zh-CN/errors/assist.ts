import type { assist as en } from '../../en/errors/assist.ts';
import type { Translation } from '../../translate.ts';

export const assist = {
  'fieldWork.notNow': '{id} 的当前状态不允许执行 {step}，请刷新后重试',
  'fieldWork.inFuture': '时间不能晚于当前时间',
  'fieldWork.tooEarly': '时间不能早于 {earliest}',
  'fieldWork.tooLong': '服务时长超过 {days} 天，请填写实际结束时间',
  'fieldWork.badStroke': '笔迹的每个点都需要 x 和 y 坐标',
  'fieldWork.noSuchItem': '检查单中没有第 {item} 项',
  'fieldWork.checklistOpen': '检查单还有 {open} 项未填写，请填写后再签退',
  'fieldWork.reportChanged': '{id} 的服务报告已修改，请阅读新版本后再签字',
  'fieldWork.ticketEnded': '工单 {no} 已关闭或已取消，请重新打开或新建工单',
  'fieldWork.alreadyDispatched': '此工单已派出现场服务 {id}，请改派或取消后再试',
  'fieldWork.addedMeanwhile': '其他人刚为此工单添加了 {id}，请查看后再决定是否新增',
  'fieldWork.tooMany': '每个工单最多 {max} 次现场服务和 {max} 次远程协助',
  'fieldWork.personRequired': '授权和签字必须由本人完成，此 API 密钥未关联人员',
  'fieldWork.notStaff': '{person} 不是在职的服务人员',

  'chat.tooFast': '您在 {minutes} 分钟内已发送 {max} 条消息，请稍后再试',
  'chat.textOrChoice': 'text 和 choice 必须且只能填写一个',
  'widget.notFound': '在线客服未配置或已停用',
  'widget.badToken': '在线客服令牌无效：{detail}',
  'widget.sharedKey': '另一家客户的挂件使用了相同的签名密钥，请为每家客户设置独立的密钥',
  'widget.expired': '在线客服会话已过期，请刷新页面',
  'widget.badOrigin': '请填写不含路径和通配符的来源，例如 https://erp.example.com',
  'diagnosis.siteLimit': '该站点最近一小时已检查 {max} 次，请稍后再试或直接提交工单',
  'diagnosis.userLimit': '您最近一小时已发起 {max} 次自助诊断，请稍后再试或直接提交工单',
  'diagnosis.running': '检查尚未完成，请等待结果',
} satisfies Translation<typeof en>;
