import type { file as en } from '../../en/errors/file.ts';
import type { Translation } from '../../translate.ts';

export const file = {
  'file.notUtf8': '文件不是 UTF-8 编码，请另存为 UTF-8（Excel 中选择“CSV UTF-8”）。',
  'file.notJson': '文件不是有效的 JSON：{detail}',
  'file.notYaml': '文件不是有效的 YAML：{detail}',
  'file.tooDeep': '内容嵌套超过 {max} 层，请减少层级。',
  'file.tooManyAliases': '别名未定义，或展开后超过 {max} 份，请直接写出内容。',
  'file.duplicateKey': '键 {name} 重复出现，请只保留一个。',
  'file.badIndent': '缩进与相邻行不一致，请对齐。',
  'file.severalDocuments': '文件包含多个文档，请只保留一个。',
  'file.tabIndent': '该行使用了制表符缩进，请改用空格。',
  'file.fullWidthColon': '该行使用了全角冒号，请改为半角冒号加空格。',
  'file.oddSpace': '冒号后不是半角空格，请改为半角空格。',
  'file.noSpace': '请在冒号后加一个空格。',
  'file.secondColon': '该行有两个冒号，请给值加上引号。',
  'file.notKeyValue': '该行不是“键: 值”格式，请检查冒号。',
} satisfies Translation<typeof en>;
