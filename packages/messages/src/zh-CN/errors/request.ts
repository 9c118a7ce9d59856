import type { request as en } from '../../en/errors/request.ts';
import type { Translation } from '../../translate.ts';

export const request = {
  'request.bodyTooLarge': '请求体超过 {bytes} 字节的上限。',
  'request.noRoute': '接口 {method} {path} 不存在。',
  'request.internal': '系统发生意外错误，请将请求编号 {requestId} 提供给管理员。',
  'request.notUtf8': '请求体不是有效的 UTF-8 编码。',
  'request.notJsonType': '请求体须为 application/json，不支持 {type}。',
  'request.notJson': '请求体不是有效的 JSON：{detail}',
  'request.rejected': '请求被拒绝：{detail}',
  'request.faultAt': '{path}：{cause}',
  'request.faults': '{faults}',
  'request.badIdempotencyKey': '请使用 1 至 200 个可见 ASCII 字符，例如 UUID。',
  'request.rateLimited': '每 {seconds} 秒最多允许 {points} 次请求，请在 {wait} 秒后重试。',
  'request.badCursor': '分页游标无效，请传入上一页的 `nextCursor`，或不传。',
  'request.idempotencyKeyReused': '该 Idempotency-Key 已用于内容不同的请求，新的请求请使用新的键。',
  'request.badEventId': '事件编号不属于此事件流，请传入此事件流中的事件编号，或不传。',
  'request.invalidInput': '输入有误。',
  'request.notYamlType': '请求体须为 application/yaml 或 application/json，不支持 {type}。',
  'request.verbatim': '{detail}',
} satisfies Translation<typeof en>;
