import type { input as en } from '../../en/errors/input.ts';
import type { Translation } from '../../translate.ts';

export const input = {
  'input.loneSurrogate': '文本含有不完整的 Unicode 字符。',
  'input.repeatedParameter': '该参数重复出现，请只传一次。',
  'input.maxLength': '最多 {max} 个字符。',
  'input.afterFrom': '必须晚于 `{from}`。',
  'input.timestamp': '请使用带时区偏移的 ISO 8601 时间，例如 2026-01-05T09:00:00+08:00。',
  'input.required': '此项为必填项。',
  'input.requiredWith': '此项为必填项。{hint}',
  'input.type':
    '必须是{type, select, int {整数} number {数字} string {文本} boolean {布尔值（true 或 false）} array {列表} tuple {列表} object {对象} record {对象} other { {type} 类型}}。',
  'input.literal': '必须是 {value}。',
  'input.oneOf': '可选值：{values}。',
  'input.minItems': '至少填写 {min} 项。',
  'input.maxItems': '最多填写 {max} 项。',
  'input.minLength': '至少 {min} 个字符。',
  'input.min': '不能小于 {min}。',
  'input.max': '不能大于 {max}。',
  'input.above': '必须大于 {min}。',
  'input.below': '必须小于 {max}。',
  'input.multipleOf': '必须是 {divisor} 的整数倍。',
  'input.pattern': '格式须符合 {pattern}。',
  'input.format': '格式须为 {format}。',
  'input.invalid': '取值无效。',
  'input.unknownField': '未知字段，请删除或检查拼写。',
  'input.unknownFieldHint': '未知字段。{hint}',
  'input.didYouMean': '您要填写的是否为“{name}”？',
  'input.available': '现有：{names}。',
  'input.date': '请填写有效日期，格式为 YYYY-MM-DD。',
  'input.email': '请填写有效的邮箱地址。',
  'input.notEmpty': '不能为空。',
} satisfies Translation<typeof en>;
