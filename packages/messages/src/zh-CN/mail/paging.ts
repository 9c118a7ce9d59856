import type { paging as en } from '../../en/mail/paging.ts';
import type { Translation } from '../../translate.ts';

export const paging = {
  'paging.subject': 'P1 呼叫：[{no}] {title}',
  'paging.triage.subject': '疑似紧急故障：{title}',
  'paging.triage.text': '有消息疑似报告系统宕机，尚待核实。请到待分拣列表处理，处理后将停止呼叫。',
  'paging.triage.about': '待分拣消息',

  'wecom.acknowledge': '确认',
  'wecom.open': '查看',
  'wecom.acknowledged': '已确认',
  'wecom.ended': '已无需确认',
  'wecom.notAllowed': '无权确认',
  'wecom.useConsole': '请到控制台确认',
  'wecom.textOnly': '本应用仅接收文字消息。图片和文件请在控制台添加到工单。',
  'wecom.recalled': '客户在微信中撤回了一条消息。',
  'wecom.historyIncomplete': '此聊天记录有部分内容未显示，原始数据见 chat-history.json。',
  'wecom.lastMessage': '受微信限制，您再次发送消息后我们才能继续回复。回复任意内容即可继续在此接收进展。',
  'wecom.test.subject': '常年测试消息',
  'wecom.test.text': '群机器人配置成功。',
} satisfies Translation<typeof en>;
