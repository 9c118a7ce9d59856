import type { accounting as en } from '../../en/findings/accounting.ts';
import type { Translation } from '../../translate.ts';

export const accounting = {
  'accounting.nothing': '新旧两侧都没有可合计的数值，此项合计无法得出结论。',
  'accounting.emptyTotal': '合计“{id}”在新旧两侧都没有取到数值。',
  'accounting.explained': '旧系统合计 {source}，新系统合计 {target}，没有无法解释的差额。',
  'accounting.computed':
    '旧系统合计 {source}，新系统合计 {target}。其中差额 {rest} 来自公式或查询，无法独立核对。',
  'accounting.unexplained': '{name} 在旧系统合计 {source}，在新系统合计 {target}，有 {rest} 的差额无法解释。',
  'accounting.dropped': '“{entry}”的关联使 {table} 的 {rows} 行中有 {count} 行丢失。',
  'accounting.repeated': '“{entry}”的关联使 {table} 的 {rows} 行中有 {count} 行被重复计算。',
  'accounting.joinFault': '{why}请修正关联条件；如确属有意，请在该条目的 allow.{setting} 中写明理由。',
  'accounting.untraced':
    '无法追踪 {table} 的各行在“{entry}”中的去向，也没有单独取自该表的合计可以佐证，可能存在遗漏或重复。',
  'accounting.totalSource': '合计“{id}”的目标是单个字段，其来源必须是整张源表的合计。',
  'accounting.totalSource.remedy': '请在 from 中填写源表，groupBy 留空，并在 sum 中填写一个字段。',
  'accounting.totalTarget': '合计“{id}”要求方案中有条目“{table}”，且其目标表有数值字段 {column}。',
  'accounting.totalTarget.remedy': '请更正名称，或删除此项合计。',
  'accounting.absent': '查询“{name}”所读各行的去向未经核对，可能存在遗漏或重复。',
} satisfies Translation<typeof en>;
