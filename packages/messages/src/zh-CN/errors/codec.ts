import type { codec as en } from '../../en/errors/codec.ts';
import type { Translation } from '../../translate.ts';

export const codec = {
  'codec.tooManyPayloads': '每次最多提交 {max} 个负载。',
  'codec.namespace': '请像 Temporal UI 一样，在 X-Namespace 请求头中提供命名空间。',
  'codec.unknownKey': '有负载使用了未知的密钥，本次未解码任何内容。',
  'codec.damaged': '负载已被截断或改动，请从 Temporal 重新获取。',
  'codec.tooLarge': '请求体超过 {bytes} 字节的上限，请分批发送。',
} satisfies Translation<typeof en>;
