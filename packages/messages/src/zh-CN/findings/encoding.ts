import type { encoding as en } from '../../en/findings/encoding.ts';
import type { Translation } from '../../translate.ts';

export const encoding = {
  'encoding.target': '目标库的编码为 {encoding}，无法存储所有字符。',
  'encoding.unknown': '源库（{encoding}）未声明文本编码。',
  'encoding.mismatch': '源库的编码为 {own}，按 {encoding} 读取会使所有非 ASCII 字符出错。',
  'encoding.other': '{column} 的 {texts} 个非 ASCII 值中，有 {count} 个疑似不是方案指定的 {planned} 编码。',
  'encoding.other.remedy':
    '请在 source.columnEncodings 中添加 `{column}: [{needed}]`。如属误判，请在该处直接指定一种编码（不加方括号）。',
  'encoding.otherInFile':
    '{column} 的 {texts} 个非 ASCII 值中，有 {count} 个疑似不是 {planned} 编码，检测到的编码为 {needed}。',
  'encoding.otherInFile.remedy': '请更正 source.encoding，或在文件旁的 {table}.columns 中设置 "encoding"。',
  'encoding.unrecognized': '{column} 有 {count} 个值无法识别为西欧文字、GBK 或 UTF-8，将按 latin1 读取。',
  'encoding.unrecognized.remedy': '请在源库中核对这些值。',
  'encoding.unscanned': '以下表未逐行检查编码：{tables}。',
  'encoding.unscanned.remedy': '迁移启动时会检查有权读取的全部数据行。',
  'encoding.notApplicable': '源库中不存在可由方案指定编码的列 {column}。',
  'encoding.notApplicable.remedy':
    '请按“表.列”填写。该列须为 MySQL 的 latin1 或 ascii 列，或 SQL_ASCII、LATIN1 数据库中的文本列。',
  'encoding.mixedKey': '键列 {column} 混用了多种编码，无法捕获其变更。',
  'encoding.mixedKey.remedy': '请先在源库中统一该列的编码，或设置 `loadOnly: true`。',
  'encoding.noParent': '{column} 不是 MySQL 外键中的文本列。',
  'encoding.noParent.remedy': '请按“表.列”填写，或将其从 source.parentSpelling 中删除。',
} satisfies Translation<typeof en>;
