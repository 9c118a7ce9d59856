import type { system as en } from '../../en/mail/system.ts';
import type { Translation } from '../../translate.ts';

export const system = {
  'alert.truncated': '监控系统的本次通知省略了另外 {count} 条告警。',
  'alert.unknownSeverity': '无法识别告警级别 {values}，已按 warning 处理，请核对工单级别。',
  'alert.noSeverity': '告警未标注级别，已按 warning 处理。',
  'alert.otherModule': '告警未标注该站点的有效模块，已归入 {module}。',
  'alert.firedAgain': '工单 {tickets} 处理结束后，告警再次触发。',
  'alert.storm': '告警风暴：{count} 条告警已合并到本工单。',
  'alert.added': '新增 {count} 条告警，本工单累计 {total} 条。',
  'alert.stillFiring': '工单已解决，但告警仍未恢复。',
  'alert.plural': '条告警',
  'alertRefused.subject': '告警未能创建工单',
  'alertRefused.text':
    '以下告警未能创建工单，请检查告警的 site 标签、站点资料及其合同。\n\n{alerts}\n\n原因：{cause}\n',

  'holidayData.ends': '工作日历 {calendar} 的节假日数据将于 {endsOn} 到期',
  'holidayData.ended': '工作日历 {calendar} 的节假日数据已于 {endsOn} 到期',
  'holidayData.text':
    '工作日历 {calendar} 缺少 {year} 年的节假日安排。该年度的节假日暂按工作日计算，相关工单的截止时间将标记为“暂定”。\n\n请升级 Perennial，或在控制台“系统管理 > 工作日历”中导入 {year} 年放假安排，也可执行：\n{command}\n\n导入后，未关闭工单的截止时间会自动重新计算。\n',

  'stall.failing': '工作流反复出错',
  'stall.cancelled': '工作流在 Temporal 中被取消',
  'stall.terminated': '工作流在 Temporal 中被终止',
  'stall.ended': '记录尚未结束，工作流却已退出',
  'stall.missing': 'Temporal 中缺少对应的工作流',
  'stall.behind': '工作流被重置，或落后于已保存的记录',
  'stall.foreign': '该编号在 Temporal 中对应另一条记录',
  'stall.timingOut': '工作流任务反复超时',
  'stall.notStoring': '工作流无法保存变更',
  'stall.unreadable': '无法读取工作流的历史记录',
  'stall.unreachable': '无法连接 Temporal 或其响应过慢，所有未结束的记录均无法推进',
  'stall.noWorker': '工作进程未运行，所有未结束的记录均无法推进',
  'stall.late': '工单时限的处理已延迟 15 分钟以上',
  'stallRemedy.gaveUp':
    '系统已尝试重启三次，仍未恢复。请运维人员在 Temporal UI 的历史记录中查明原因，排除后执行 `perennial reconcile`。',
  'stallRemedy.upgrading': '仍有其他版本的工作进程在运行，此时不会自动重启。请先完成 Perennial 的升级。',
  'stallRemedy.noWorker': '请启动工作进程，之后系统会自动重启该工作流。',
  'stallRemedy.needsOperator':
    '请运维人员查看工作进程日志及 Temporal UI 中的历史记录，然后执行 `perennial reconcile`。',
  'stallRemedy.desk': '请运维人员检查 Temporal 和工作进程，恢复后各项工作会自动继续。',
  'stalled.subject': '需要处理：{name} {others, plural, =0 {} other {及另外 # 项}}流程停滞',
  'stalled.text':
    '恢复之前，相关记录无法操作，预警和升级通知也可能无法发出，但 SLA 仍在计时。最新清单见“待办”。',
  'stalled.item': '{name}：{problem}。{remedy}',
  'restarted.subject': '{name} 的工作流已自动重启',
  'restarted.text':
    '系统已按保存的记录重启 {name}，原因：{problem}。\n\n工单和审批会自动继续；进行中的迁移或升级须由人工决定下一步。\n{link}\n\n十分钟内如再有重启，可能只记入 intake 日志，不再另行通知。\n',
  'erased.person': '[已删除的人员]',
  'erased.text': '[已删除]',
  'erasedRecipient.subject': '{no}：有消息未发出',
  'erasedRecipient.text':
    '工单 {no} 的请求人或某位抄送人的个人信息已删除，不会再收到消息。如需让客户收到回复，请抄送其他联系人。\n{link}',
  'overdueP1.subject': 'P1 工单 {no} 需立即跟进：{title}',
  'overdueP1.text':
    '工单 {no} 应于 {when} 触发预警、超时或升级通知，但工作流至今未处理。请立即联系客户；如工单无法回复，请改用电话。SLA 仍在计时。\n{link}\n',
  'replyDelayed.subject': '工单 {no} 有一条回复暂未写入',
  'replyDelayed.text':
    '工单 {no} 的工作流暂无响应。以下回复已保存，恢复后会自动写入工单；如无法恢复，将转入待分拣消息。\n\n发件人 {from}：\n{text}\n',

  'channelFailing.subject': '渠道“{name}”出现故障',
  'channelFailing.receiving':
    '系统无法从“{name}”收取客户消息，SLA 仍从消息到达时起算。\n\n{error}\n\n请在“系统管理 > 渠道”中检查该渠道。恢复后，系统会自动补收。\n',
  'channelFailing.sending':
    '通过“{name}”发送失败，值班呼叫和通知将改用其他方式。\n\n{error}\n\n请检查账户余额和发送限额，然后在“系统管理 > 渠道”中测试该渠道。\n',
  'sealingStopped.subject': '审计日志已停止签名',
  'sealingStopped.text':
    '数据库已从较早的备份恢复，审计日志缺少最后一个检查点之前的部分记录。登记此次恢复之前，新事件不会签名，也无法导出合同年度证据包。\n\n请安全管理员通过 `perennial login` 登录后执行：\n\nperennial audit restored --reason 恢复原因\n',
  'channelTest.subject': '渠道测试 {code}',
  'channelTest.text': '管理员正在测试渠道“{name}”，无需处理。',
  'webhookDisabled.subject': 'Webhook {id} 已停用',
  'webhookDisabled.text':
    'Webhook {id} 的接收端返回 410 Gone，系统已将其停用，后续事件不再推送。\n\n如需重新启用并补发失败的通知，请在控制台“系统管理”中操作，或执行：\n{commands}',
} satisfies Translation<typeof en>;
