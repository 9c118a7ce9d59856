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
  'opening.dayTooEarly': '记录起始日不能早于 {date}，此前没有实测数据。更早的工单请作为历史工单导入。',
  'opening.dayTooLate':
    '记录起始日不能晚于 {date}。该日期不得晚于首条实测记录或合同到期日，且最多可设为 {days} 天之后。',
  'opening.outOfRange':
    '{date} 不属于期初范围，请填写 {from} 至 {to} 之间的日期；此后的服务请按正常流程登记。',
  'opening.notBegun': '合同自 {date} 起生效，尚不能录入已用额度或已交付服务。',
  'opening.paidOrBalance': '期初已收款和期初欠款只能填写其中一项。',
  'opening.moneyInFuture': '期初金额的截止日不能晚于今天。',
  'opening.noAllowances': '合同 {contract} 未约定服务额度，请先在合同中添加服务。',
  'opening.fraction': '天数和次数须为整数，小时数须为 0.25 的整数倍。',
  'opening.duplicate': '{date} 的这项服务重复填写，请删除一行。',
  'opening.unknownSite': '{site} 不是本合同客户的站点。',
  'opening.exists': '合同 {contract} 已有期初数据。',
} satisfies Translation<typeof en>;
