import type { comparison as en } from '../../en/findings/comparison.ts';
import type { Translation } from '../../translate.ts';

export const comparison = {
  'comparison.object':
    '{type, select, table {表} column {列} key {索引或约束} trigger {触发器} view {视图} routine {存储过程或函数} event {定时事件} grant {授权} counter {自增计数器} policy {行级安全策略} rule {规则} type {类型} other {对象 {type}}} {name}',
  'comparison.rows':
    '表 {table}：新增 {added} 行，修改 {changed} 行，删除 {deleted} 行，总行数由 {before} 变为 {now}。',
  'comparison.rowsAtLeast':
    '表 {table}：至少新增 {added} 行、修改 {changed} 行、删除 {deleted} 行，总行数由 {before} 变为 {now}。',
  'comparison.added': '新建了{object}。',
  'comparison.changed': '修改了{object}。',
  'comparison.removed': '删除了{object}。',
  'comparison.broken': '{object} 已失效。',
  'comparison.stale': '{object} 仍在引用本次升级移除的 {names}。',
  'comparison.maybeStale': '{object} 可能仍在引用本次升级移除的 {names}。',
  'comparison.stalePrograms': '有 {count} 个触发器、存储过程或定时事件可能引用了已移除的表或列，请人工核对。',
  'comparison.programsNotRun': '未实际运行触发器、存储过程和定时事件。',
  'comparison.filled': '表 {table} 新增列（{columns}）中的全部数据，最多涉及 {now} 行。',
  'comparison.relinked': '以下链接的指向已改变，恢复快照会将其改回：{names}。',
  'comparison.kept':
    '不予恢复：{count} 个新增或修改的文件位于未列入 `cover.links` 的链接下，保持现状（{names}）。',
  'comparison.lowered': '{object} 的值变小，会重复分配已用过的编号。',
  'comparison.own': '该对象为客户自建。如确属预期，请在 `mayChange.objects` 中添加 `{name}`。',
  'comparison.onlyDeclared': '仅已声明的数据有差异。',
  'comparison.onlyColumns': '仅丢失 {columns} 列的值，记录本身保留，请勿重复录入。',
  'comparison.asDeclared': '仅已声明的数据有差异，其中文件 {files} 个。',
  'comparison.moreObjects': '另有 {count} 个对象有改动。',
  'comparison.volatileLost': '该表在方案中列为 volatile。',
  'comparison.databasesRead': '已读取的数据库：{names}。',
  'comparison.objectsRead': '已读取 {count} 个表、索引及其他对象的定义。',
  'comparison.hidden': '账号缺少以下权限，部分库结构未知：{names}。',
  'comparison.grantsHidden': '账号没有 mysql 库的 SELECT 权限，未比对授权。',
  'comparison.oldMethod':
    '基线由旧版代理或旧版本读取：未比对库结构和其他账套，也未逐行比对；MySQL 的 FLOAT 值只比对六位有效数字。',
  'comparison.otherMethod': '站点代理的版本低于读取基线时的版本，请先更新。',
  'comparison.schemaFailed': '读取库结构失败，其改动未知：{detail}',
  'comparison.listingFailed': '无法在站点统计增删改的行数：{detail}',
  'comparison.uncounted': '以下表仅核对了总行数，无法确认其他记录是否被修改或删除：{names}。',
  'comparison.unrehearsed': '库结构的改动未经演练或声明，仅检查了视图是否可用以及客户自建对象是否完好。',
  'comparison.rounded':
    '快照对表 {table} 的 FLOAT 值做了舍入（{columns}）。使用当前内置快照的方案可以精确恢复。',
  'comparison.accessDiffers': '以下授权或定时事件的状态与升级前不同，请人工核对。',
  'comparison.reworded': '以下对象恢复后的定义文本与之前不同，可能只是被数据库改写，请人工核对。',
  'comparison.untouched':
    '升级改动了该站点的 {changed} 个数据库，另有 {untouched} 个没有任何变化。请确认迁移脚本对每个账套都已执行。',
  'comparison.leftBehind':
    '以下账套仍是旧的表结构：{names}。请在产品设置中改为对每个账套执行升级命令，或排除这些账套。',
  'comparison.droppedColumns': '演练删除了以下列及其中的数据：{names}。',
  'comparison.untouchedNames': '没有变化的数据库：{names}。',
  'comparison.copyUnchanged': '迁移脚本没有改动临时副本。请确认它连接的是 DATABASE_URL，而不是生产库。',
  'comparison.productionChanged':
    '演练期间生产库的结构发生了变化，且未恢复。副本中的脚本可能连到了生产库，请立即检查。',
  'comparison.productionUnknown': '无法确认演练期间生产库的结构是否变化：{detail}',
  'comparison.draft.tables': '签署即表示允许按演练结果清空或删除以下表：{names}。',
  'comparison.draft.columns': '签署即表示允许按演练结果新增或删除以下列：{names}。',
  'comparison.draft.files': '签署即表示允许按演练结果改动以下文件：{names}。',
  'comparison.draft.rowsAdded': '签署即表示允许按演练结果新建以下表或向其中新增记录：{names}。',
  'comparison.draft.rowsChanged': '签署即表示允许按演练结果修改以下列的值：{names}。',
  'comparison.draft.rowsDeleted': '签署即表示允许按演练结果删除以下表的部分记录（不超过 90%）：{names}。',
  'comparison.draft.deletionLimit':
    '签署即表示允许删除表 {table} 的部分记录，上限为 {rows} 行或总行数的 {percent}%，以较大者为准。',
  'comparison.overLimit':
    '表 {table} 已签署的删除上限为 {rows} 行或 {percent}%。如需删除更多，请将该表列入计划的 mayChange.rowsDeleted。',
  'comparison.draft.rowsReplaced': '签署即表示允许按演练结果替换以下表的全部记录：{names}。',
  'comparison.draft.definitions': '签署即表示允许按演练结果新建或修改以下对象：{names}。',
  'comparison.draft.objects': '签署即表示允许按演练结果删除或重置以下对象：{names}。',
} satisfies Translation<typeof en>;
