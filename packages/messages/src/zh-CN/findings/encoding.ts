import type { encoding as en } from '../../en/findings/encoding.ts';
import type { Translation } from '../../translate.ts';

export const encoding = {
  'encoding.target': '目标库的编码为 {encoding}，无法存储所有字符。',
  'encoding.unknown': '源库（{encoding}）未声明文本编码。',
  'encoding.mismatch': '源库的编码为 {own}，按 {encoding} 读取会使所有非 ASCII 字符出错。',
  'encoding.misread': '“{table}”.“{column}”抽样的 {texts} 个值中，有 {unread} 个无法按 {encoding} 读取。',
  'encoding.misreadMore': '{first}另有 {count} 列存在同样的问题。',
} satisfies Translation<typeof en>;
