import type { account as en } from '../../en/pages/account.ts';
import type { Translation } from '../../translate.ts';

export const account = {
  'password': '修改密码',
  'password.current': '当前密码',
  'password.new': '新密码',
  'password.hint': '至少 12 个字符。修改后，其他设备将退出登录。',
  'password.repeat': '再次输入新密码',
  'password.differ': '两次输入的新密码不一致。',
  'password.changed': '密码已修改。',
  'sessions': '已登录的设备',
  'session.current': '当前设备',
  'session.other': '命令行或其他客户端',
  'session.times': '{since} 登录 · 最近活动 {seen}',
  'session.end': '下线',
  'session.reason': '本人操作下线',
} satisfies Translation<typeof en>;
