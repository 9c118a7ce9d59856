import type { contractYear as en } from '../../en/errors/contract-year.ts';
import type { Translation } from '../../translate.ts';

export const contractYear = {
  'obligation.date': '请按 YYYY-MM-DD 填写日期；每年重复的日期写作 MM-DD，02-29 须写明年份。',
  'obligation.everyOrDates': '{kind} 只能填写 `every` 或 `dates` 其中之一。',
  'obligation.excluded': '无法安排 {kind}：合同不包含服务 {key}。请包含该服务，或删除此条款。',
  'obligation.quarterly': '季度评估报告按自然季度生成，`every` 只能是 quarter 或 never。',
  'obligation.outsideTerm': '无法安排 {date}：该日期不在 {from} 至 {to} 之间。',
  'obligation.once': '{kind} 每年最多一次。请每年只填写一个日期，或将 `every` 设为 year 或 never。',
  'obligation.termTooShort':
    '无法安排 {kind}：合同期 {from} 至 {to} 不足其周期的一半。请缩短周期，或改用 `dates`。',
  'obligation.overEntitlement':
    '无法每年安排 {count} 次 {kind}：服务 {key} 每年的额度为 {limit}，用完即拒绝。请提高额度、修改 `atZero`，或减少次数。',
  'obligation.notStaff': '{person} 不是服务商的在职人员。请先新增该人员，或改填他人。',
} satisfies Translation<typeof en>;
