import type { throttle as en } from '../../en/findings/throttle.ts';
import type { Translation } from '../../translate.ts';

export const throttle = {
  'throttle.files': '文件数据源没有可测量负载的服务器。',
  'throttle.manual': '已手动限速为每秒 {rate} 行。',
  'throttle.plan': '方案限速为每秒 {rate} 行。',
  'throttle.hours': '当前不在 {from} 至 {to} 时段内。{limit}',
  'throttle.sessions': '源库的活动会话超过 {max} 个。',
  'throttle.lag': '备库或副本的延迟超过 {max} 毫秒。',
  'throttle.lanes': '同时运行的并发通道不能超过 {max} 个。',
} satisfies Translation<typeof en>;
