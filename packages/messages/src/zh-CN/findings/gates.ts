import type { gates as en } from '../../en/findings/gates.ts';
import type { Translation } from '../../translate.ts';

export const gates = {
  'gates.noGoPolicy': '方案未指定割接决策的审批策略。',
  'gates.noGoPolicy.remedy': '请设置 approvals.goNoGo。',
  'gates.irreversible': '“{table}.{column}”会丢失信息，且无法从目标库还原。',
  'gates.workingHours':
    '阶段“{phase}”须等待人工处理，只按工作时间计时，因此计划时长会超过 {workingDays} 天。',
  'gates.unplanned': '以下阶段没有计划时长，超时不会提醒：{phases}。',
  'gates.noCutover': '方案没有割接步骤，加载的数据只能撤销。',
  'gates.noUnfreeze': '方案会让源库停写，但未说明割接取消时如何恢复写入。',
  'gates.freezeTooShort': '割接计划耗时 {planned} 毫秒，但源库在 {freezeMs} 毫秒后就会恢复写入。',
  'gates.noSmoke': '方案没有冒烟检查，割接将被取消。',
  'gates.smokeRole': '冒烟检查“{id}”以迁移用户身份执行，其权限可能大于新系统的用户。',
  'gates.noRollback': '方案没有回退计划。',
  'gates.noLateRollback': '反向同步窗口结束后，无人可以批准回退。',
  'gates.noReverse': '割接后写入的数据不会反向同步，只按键列出。',
  'gates.noReverseWindow': '方案未指定反向同步的持续时间。',
  'gates.noWaive': '无人可以排除隔离的行或接受校验发现的问题。',
  'gates.noRehearsal': '方案在加载前没有演练。',
  'gates.countOnly': '校验只核对行数，无法发现错误的值。',
  'gates.unknownCalendar': '日历 {calendar} 或其指定版本不存在。',
  'gates.noWindow': '站点 {site} 在 400 天内没有时长达到 cutover.freezeMs 的维护窗口。',
  'gates.downtime': '割接预计耗时约 {estimate}，但源库在 {freeze} 后就会恢复写入。',
} satisfies Translation<typeof en>;
