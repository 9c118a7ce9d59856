import type { health as en } from '../../en/findings/health.ts';
import type { Translation } from '../../translate.ts';

export const health = {
  'health.http': '{name} 返回 {status}，耗时 {ms} 毫秒。',
  'health.expectedStatus': '{evidence}期望的状态码：{status}。',
  'health.missingText': '{evidence}响应中没有文本“{text}”。',
  'health.noResponse': '{name} 没有响应：{detail}',
  'health.query': '查询结果为 {value}。',
  'health.printed': '命令输出“{value}”。',
  'health.exitCode': '命令的退出码为 {code}。',
  'health.failed': '测量失败：{detail}',
  'health.series': 'Prometheus 返回了 {count} 个序列。查询须只返回一个，可使用 sum() 或 max()。',
  'health.prometheus': 'Prometheus 返回 {value}。',
  'health.webhook': 'Webhook {url} 返回 {result}。',
  'health.noTime': '没有剩余时间执行此项检查。',
  'health.noBaseline': '升级前未测量。',
  'health.none': '方案中没有此类检查。',
} satisfies Translation<typeof en>;
