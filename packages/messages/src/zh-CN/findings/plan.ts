import type { plan as en } from '../../en/findings/plan.ts';
import type { Translation } from '../../translate.ts';

export const plan = {
  'plan.targetLacksTable': '目标库中没有表 {name}。',
  'plan.unusablePattern': '正则表达式 {pattern} 无法使用：{detail}',
  'plan.badFactor': '系数 {factor} 不是十进制数。',
  'plan.equalsArity': '`equals` 须比较两个值。',
  'plan.formatUnopened': '日期格式中有多余的右括号。',
  'plan.formatLetter': '“{letter}”在日期格式中没有含义，如为普通文本请加引号。',
  'plan.formatUnclosed': '日期格式中的括号没有闭合。',
  'plan.formatIncomplete': '日期格式须包含年、月、日。',
  'plan.unusableFormat': '格式 {format} 无法使用。{why}',
  'plan.keyUnmapped': '键列 {table}.{column} 没有取值。',
  'plan.lookupNotLoaded': '未加载 {name} 中 {value} 的查找数据。',
  'plan.noColumn': '表 {table} 中没有列 {column}。',
  'plan.generated': '列 {table}.{column} 由数据库自动生成。',
  'plan.defaultOnTable': '规则 {id} 设置了默认值，应定义在列上而非表上。',
} satisfies Translation<typeof en>;
