import type { plan as en } from '../../en/errors/plan.ts';
import type { Translation } from '../../translate.ts';

export const plan = {
  'plan.badPattern': '不是有效的 RE2 正则表达式：{detail}',
  'plan.decimalQuoted': '请填写带引号的十进制数，例如 "0.001"。',
  'plan.codesRequired': '请至少填写一个代码。',
  'plan.duplicate':
    '{what, select, table {表} column {列} rule {规则} other {名称}}“{name}”已出现在 {path}/{index}，请只保留一个或改名。',
  'plan.builtInRule': '“{id}”是内置规则，请为您的规则使用其他标识。',
  'plan.ruleConflict': '规则“{id}”在 {path} 处的定义不同，请修改其中一个的标识。',
  'plan.unknownReference': '方案中没有{what, select, table {表} other {一致性校验}}“{name}”。',
  'plan.connection': '请以 secret:NAME 或 env:NAME 指定连接，方案中不能出现凭据。',
  'plan.exclusionEmpty': '请填写排除的对象：schemas、tables、columns、sequences、features 或 largeObjects。',
  'plan.tablesRequired': '请至少映射一张表。',
  'plan.tooManyTables': '一次迁移最多包含 {max} 张表，请拆分方案，并将相互引用的表放在一起。',
  'plan.minSessions': '每个并发通道需要两个源库会话。',
  'plan.rateRequired': '请用 `rowsPerSecond` 指定该时段以外的限速。',
  'plan.targetColumn': '请按“表.列”格式填写目标库的列。',
  'plan.columnsRequired': '请至少映射一列。',
  'plan.backFormat': '请填写 `listed`，或源库列的列表，每项包含 `to` 和 `value`。',
  'plan.duplicateName': '“{name}”重复，请修改其中一个。',
  'plan.upgradeVersion': '请设置 `version: 2`，其他版本的方案不能用于发起升级。',
  'plan.passFreeze': '只有紧急升级可以越过冻结期，请删除此项，或设置 `risk: emergency`。',
  'plan.waveAfterRest': '批次 {path} 已包含其余全部站点，请将其放在最后。',
  'plan.expectationRequired':
    '此项为必填项，请在 `expect` 中填写 `equals`、`min` 或 `max`，或使用 `baseline` 与升级前比较。',
  'plan.sitePath': '请填写站点上的路径，例如 /health。',
  'plan.stepsRequired': '请至少填写一个安装步骤。',
  'plan.checksRequired': '请至少填写一项健康检查。',
  'plan.wavesRequired': '请至少填写一个批次。',
  'plan.reopenRequired': '请填写恢复用户访问的步骤。',
  'plan.undoRequired': '请为该步骤填写 `undo`，或提供可通过 `undo` 恢复的快照。',
  'plan.authorRequired': '方案须有申请人，请登录或使用个人 API 密钥。',
  'plan.bodyFormat': '请提供方案对象，或其 YAML、JSON 文本。',
} satisfies Translation<typeof en>;
