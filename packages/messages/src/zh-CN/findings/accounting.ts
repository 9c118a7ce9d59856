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
  'accounting.repeated': '“{entry}”的关联或重叠的筛选使 {table} 的 {rows} 行中有 {count} 行被重复计算。',
  'accounting.joinFault': '{why}请修正条件；如确属有意，请在该条目的 allow.{setting} 中写明理由。',
  'accounting.untraced':
    '无法追踪 {table} 的各行在“{entry}”中的去向，也没有单独取自该表的合计可以佐证，可能存在遗漏或重复。',
  'accounting.untracedRest': '旧系统合计 {source}，新系统合计 {target}，其中差额 {rest} 未能查明。',
  'accounting.lookup.dropped':
    '{table} 的 {rows} 行中有 {count} 行在“{entry}”中没有对应记录，其数量或金额未迁入（{keys}）。',
  'accounting.lookup.repeated':
    '{table} 的 {rows} 行中有 {count} 行被“{entry}”多次取用，其数量或金额重复计算（{keys}）。',
  'accounting.droppedFromSheet':
    '{sheet} 第 {lines} 行：{keys} 在“{entry}”中没有对应记录，其数量或金额将丢失。共有 {count} 个编码对不上。',
  'accounting.droppedFromSheet.remedy': '请更正编码或补录缺少的记录，然后重新载入。',
  'accounting.lookupFault': '{why}请更正数据或查找键；如确属有意，请在该条目的 allow.{setting} 中写明理由。',
  'accounting.crossed': '“{entry}”把数量或金额写入了含义不同的字段：{pairs}。',
  'accounting.crossed.remedy': '请更正映射；如确属有意，请在该条目的 allow.crossed 中写明理由。',
  'accounting.totalError': '合计“{id}”取数失败。{why}',
  'accounting.unconfirmed': '有 {count} 项数量或金额未经合计核对：{list}。',
  'accounting.unconfirmedTotal': '{into} 未能核对一致：其合计为 {target}，而 {name} 的合计为 {source}。',
  'accounting.forgotten': '有 {count} 项数量或金额既未迁移，也未在方案中排除：{list}。',
  'accounting.opaqueView': '无法追踪视图 {view} 所读的表，因此 {name} 未经核对。',
  'accounting.viewFilter': '视图 {view} 的筛选条件使 {name} 的合计变动 {amount}，而方案中未写明该条件。',
  'accounting.nullFilter': '部分记录因筛选条件的字段为空而被筛除，使 {name} 的合计变动 {amount}。',
  'accounting.mergedAway':
    '合并的记录只计一次，使 {name} 的合计变动 {amount}，而方案未设置该字段的 onMerge。',
  'accounting.totalSource': '合计“{id}”的目标是单个字段，其来源必须是整张源表的合计。',
  'accounting.totalSource.remedy': '请在 from 中填写源表，groupBy 留空，并在 sum 中填写一个字段。',
  'accounting.totalTarget': '合计“{id}”要求方案中有条目“{table}”，且其目标表有数值字段 {column}。',
  'accounting.totalTarget.remedy': '请更正名称，或删除此项合计。',
  'accounting.absent': '查询“{name}”所读各行的去向未经核对，可能存在遗漏或重复。',
  'accounting.earlierReads':
    '本次迁移始于系统更新之前。以下表的筛选和查询可能按 UTC 执行，浮点金额的小数可能有出入，查找也可能漏掉仅大小写不同的键：{tables}。',
  'accounting.rounded': '{table}.{column} 有 {count} 个值被舍入，而方案未用 lossy 声明。',
  'accounting.disagreed':
    '“{table}”有 {count} 行并入了取值不同的记录，其原值已丢失。如确属有意，请将 onMerge 设为 first。',
  'values.rounds': '乘以 {factor} 后超过 {scale} 位小数。请增大 scale，或用 lossy 允许舍入。',
  'values.mergeConflict':
    '此前有一行的键相同而 {column} 不同。请更正数据，或将该字段的 onMerge 设为 sum（求和）或 first（取第一个）。',
  'values.onMerge': '字段 {column} 设置了 onMerge：所在条目须有 mergeOn，求和的字段还须是键以外的数值字段。',
  'values.onMerge.remedy': '请添加 mergeOn，或删除 onMerge。',
  'values.warning': '源库对某个取值发出警告，结果可能有误：{detail}',
  'values.unknownZone': 'MySQL 服务器无法识别时区 {timeZone}。请导入时区表，或更正 source.timeZone。',
  'values.paths': '{column} 中有 {count} 个值是文件路径，文件本身不会迁移。',
  'values.freeSequences': '目标库的以下序列不会调整，可能发出与已迁移数据重复的编号：{names}。',
  'values.freeSequences.remedy': '如果应用用其中的序列为已迁移的字段取号，请在 targetSequences 中配对。',
  'values.targetSequence':
    '目标库中须存在序列 {name} 且当前用户可读取和设置，{table}.{column} 须是数值字段。',
  'values.targetSequence.remedy': '请更正名称，或授予该序列的 SELECT 和 UPDATE 权限。',
  'accounting.parts': '该表由 {count} 个条目分别迁入，此处为其合计。',
  'accounting.live':
    '旧系统合计 {source}，新系统合计 {target}。旧系统仍在使用，差额 {rest} 须在冻结期间消除。',
} satisfies Translation<typeof en>;
