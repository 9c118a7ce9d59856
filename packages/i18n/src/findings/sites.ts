/** Why a customer's site does not answer; written as in `plan-check.ts`. */
export const sites: readonly (readonly [english: string, chinese: string])[] = [
  ['its agent has stopped asking for tasks', '其代理程序已停止领取任务'],
  ['the connection was lost, or the shell ended', '连接中断，或 shell 已退出'],
  ['the connection was closed', '连接已关闭'],
  ['{}: the connection was closed', '{}：连接已关闭'],
  ['{} opens no shell', '{} 无法打开 shell'],
  ['{}: the host shows another {} key than the one that is pinned', '{}：主机出示的 {} 公钥与登记的公钥不同'],
  ['there is no such folder', '目录不存在'],
  ['the journal cannot be written', '步骤日志无法写入'],
  ['the journal cannot be written: {}', '步骤日志无法写入：{}'],
];
