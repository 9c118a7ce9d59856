/** What lies between the phases: times, approvals, the cut-over. Written as `plan-check.ts` says. */
export const phases: readonly (readonly [english: string, chinese: string])[] = [
  [
    'no planned duration, so nobody is warned when it takes too long: {}',
    '以下阶段没有计划时长，超时不会有人得到提醒：{}',
  ],
  ['give phases: { {}: { plannedMs: 4h } }', '请填写 phases: { {}: { plannedMs: 4h } }'],
  [
    '"{}" waits for people, and only the hours in which they work count: that is longer than {} days',
    '“{}”阶段等待人工处理，只计工作时间：实际将超过 {} 天',
  ],
  ['say {}: { workingDays: {} }, or add hours: 24x7', '请改为 {}: { workingDays: {} }，或加上 hours: 24x7'],
  ['calendar {} is not known here, or not in this version', '此处没有日历 {}，或没有该版本'],
  [
    'import it first: `perennial calendar import`, or leave `hours` out',
    '请先导入：`perennial calendar import`，或去掉 `hours`',
  ],
  [
    'nothing is said of the cut-over: what was loaded could only be taken back again',
    '方案没有说明切换方式：已载入的数据将只能撤回',
  ],
  [
    'say in `cutover` how it is to go, with a check in `smoke`',
    '请在 `cutover` 中说明切换方式，并在 `smoke` 中至少写一项检查',
  ],
  [
    'the source is frozen, and nothing says how it is freed when the cut-over is called off',
    '源库会被冻结，但没有说明切换取消时如何解冻',
  ],
  ['give the statements in `unfreeze`', '请在 `unfreeze` 中填写语句'],
  [
    'the cut-over is planned to take {} ms, and the source goes back into service after {} ms',
    '切换计划用时 {} 毫秒，而源库在 {} 毫秒后恢复使用',
  ],
  ['lengthen `freezeMs`, or plan a shorter cut-over', '请延长 `freezeMs`，或缩短切换的计划时长'],
  [
    'the cut-over takes about {}, and the old system goes back into service after {}',
    '切换预计约需 {}，而旧系统在 {} 后恢复使用',
  ],
  ['lengthen `freezeMs`', '请延长 `freezeMs`'],
  [
    'lengthen `freezeMs`, or have fewer rows read again meanwhile: delta: { by: log } and no lookup for {}',
    '请延长 `freezeMs`，或减少停机期间需重读的数据：为 {} 设置 delta: { by: log } 且不使用 lookup',
  ],
  [
    'nobody looks at the new system before it is opened, so the cut-over would be called off',
    '新系统启用前没有任何检查，切换会被取消',
  ],
  ['add checks to `smoke`', '请在 `smoke` 中增加检查'],
  ['no way back is planned', '方案没有安排回退'],
  [
    'say rollback: { strategy: reverse-delta } and a `reverseWindowMs`',
    '请填写 rollback: { strategy: reverse-delta } 和 `reverseWindowMs`',
  ],
  ['after the reverse window nobody can allow a rollback', '回迁窗口关闭后，没有人可以批准回退'],
  ['name a policy in `rollbackLate`', '请在 `rollbackLate` 中指定审批策略'],
  [
    'nobody can leave out rows that are held back, or accept a finding of the verification',
    '没有人可以批准放弃被隔离的行，或接受验证发现的问题',
  ],
  ['name a policy in `waive`', '请在 `waive` 中指定审批策略'],
  ['nothing is rehearsed before the load', '载入前没有演练'],
  ['say rehearsals: { count: 1 }', '请填写 rehearsals: { count: 1 }'],
  ['only rows are counted: a wrong value is not seen', '只核对行数：发现不了错误的值'],
  ['use L1, or L2 to name rows and columns', '请使用 L1；需要指明行和列时使用 L2'],
];
