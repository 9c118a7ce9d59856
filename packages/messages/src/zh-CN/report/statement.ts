import type { statement as en } from '../../en/report/statement.ts';
import type { Translation } from '../../translate.ts';

export const statement = {
  'change':
    '本人同意对 {sites} 实施变更 {no}：{title}。影响：{impact}。回退方案：{rollbackPlan}。{kind, select, repeatable {一年内可按相同方式重复实施，届时仅需一名组长签署。} repeat {与已获批准的变更 {model} 做法相同。} other {}}',
  'fix':
    '本人同意在站点 {site} 的模块 {module} 实施工单 {no}（{title}）的第 {attempt} 次修复方案：{what}。{kind, select, step {回退：自动步骤 {rollback}。} manual {回退：{rollback}} other {未提供回退方案。}}',
  'migration.load': '同意按方案 {hash} 将数据载入新系统：{title}。',
  'migration.go-no-go': '已审阅验证结果，同意按方案 {hash} 割接到新系统：{title}。',
  'migration.reconciliation': '已核对期初对账单，确认按方案 {hash} 载入的数据：{title}。',
  'migration.rollback-late':
    '同意在反向同步窗口关闭后回退到旧系统（方案 {hash}），知悉此后的写入须人工处理：{title}。',
  'upgrade.plan': '已审阅演练结果，同意按方案 {hash} 升级所列站点：{title}。',
  'upgrade.scratch':
    '同意服务商备份站点 {site}，在其主机的临时副本上演练方案 {hash}，并在演练后删除副本。本次签署不代表批准升级：{title}。',
  'upgrade.waiver': '同意方案 {hash} 不经演练直接执行，并知悉其步骤、停机时长和回退均未经验证：{title}。',
  'upgrade.pass-freeze': '同意按方案 {hash} 在冻结期内紧急升级：{title}。',
  'migration.rows': '同意 {no} 中被隔离的 {count} 行不迁入新系统（{tables}）。理由：{reason}',
  'migration.risk': '已知悉并接受 {no} 的以下验证结果：{what}：{evidence}',
  'checkSet': '已审阅站点 {site} 的检查清单第 {version} 版（{no}，共 {n} 项），同意服务商在该站点执行。',
  'overdraw':
    '本人同意：合同 {contract} 的服务 {service} 在 {period} 期内，可为一项工作（工单、迁移、升级或法规更新）提供 {unit, select, hours {{n} 小时} days {{n} 天} other {{n} 次}}，即使合同额度已用完。本批准只可使用一次。',
  'quarterlyReport': '已审阅《{title}》{period} 季度评估报告（{hash}），同意发送给客户。',
  'upgrade.loss':
    '同意将 {site} 从 {to} 回退到 {from}，并接受以下损失：自 {since} 起至因回退而停机为止，{scope, select, all {用户写入的全部数据} other {用户写入新版本新增表和列的数据}}（含本次签署之后的写入）将被丢弃。回退前将先行备份并验证。\n原因：{reason}\n截至 {at} 的统计：\n{lines}',
  'upgrade.protocols': '批准 {count} 个站点的再验证方案（方案 {hash}）。',
  'upgrade.deletes':
    '升级可能删除或覆盖{kind, select, tables {以下表} rows {以下表中的行} columns {以下列} other {以下文件}}：{names}。',
  'upgrade.regulation': '同意以本次升级落实法规 {id} 所要求的变更。影响：{impact}',
  'upgrade.mayChange': '同意升级改动演练中发生变化的 {count} 项表、列、对象和文件（清单 {hash}）。',
} satisfies Translation<typeof en>;
