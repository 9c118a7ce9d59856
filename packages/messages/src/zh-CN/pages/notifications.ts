import type { notifications as en } from '../../en/pages/notifications.ts';
import type { Translation } from '../../translate.ts';

export const notifications = {
  'invitation': '邀请',
  'reset': '重置密码',
  'signInCode': '登录验证码',
  'confirmationCode': '确认验证码',
  'passwordChanged': '密码已修改',
  'passkeyAdded': '已添加通行密钥',
  'passkeyRemoved': '已移除通行密钥',
  'account-change': '账号变更',
  'survey': '满意度调查',
  'surveyReminder': '满意度调查提醒',
  'digest': '工作摘要',
  'change-notice': '变更预告',
  'quarterly-report': '季度评估报告',
  'health-check': '巡检报告',
  'dashboard': '仪表板报表',
  'assessment': '评估报告',
  'reminder': '提醒',
  'answer': '回复',
  'page': '值班呼叫',
  'requester': '报告人',
  'contact': '客户联系人',
  'cc': '抄送',
  'recovery': '找回密码',
} satisfies Translation<typeof en>;
