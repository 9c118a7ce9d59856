import type { column as en } from '../../en/findings/column.ts';
import type { Translation } from '../../translate.ts';

export const column = {
  'column.alwaysNull': '“{column}”为 NOT NULL，但其值始终为 NULL。',
  'column.mayBeNull': '“{column}”为 NOT NULL，但其值可能为 NULL。',
  'column.notLossy': '“{column}”不会丢失信息。',
  'column.generated': '“{column}”由目标库自动生成，不能写入。',
  'column.unmapped': '“{table}”的列“{column}”（{type}）为 NOT NULL 且没有默认值，但方案未映射该列。',
  'column.unknownTable': '{side, select, source {源库} other {目标库}}中没有表“{name}”。{hint}',
  'column.unknown': '{side, select, source {源库} other {目标库}}的表“{table}”中没有列“{name}”。{hint}',
  'column.defaultOnTable': '规则“{id}”设置了默认值，却定义在表上。',
} satisfies Translation<typeof en>;
