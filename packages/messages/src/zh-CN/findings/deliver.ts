import type { deliver as en } from '../../en/findings/deliver.ts';
import type { Translation } from '../../translate.ts';

export const deliver = {
  'deliver.noDatabase': 'MySQL 连接未指定数据库。请在连接地址中补充库名，或设置 `target.schema`。',
  'deliver.loadOnly': '从文件迁移到 MySQL 时不支持割接。请设置 `loadOnly: true`。',
  'deliver.staging': 'MySQL 目标库需要经暂存库载入。请添加 `staging`，并设置 `connection: built-in`。',
  'deliver.unsupported': 'MySQL 目标库不支持 `{setting}`，数据只能写入安装程序已建好的表。',
  'deliver.stopped': '载入期间必须停用新 ERP。本次迁移没有反向同步，之后在新系统录入的数据不会回写旧系统。',
  'deliver.fenced': '从开始载入到割接完成，新 ERP 的数据库拒绝一切写入。请先完成其初始设置。',
  'deliver.keyless': '割接无法跟踪 {table} 的行。请为该表添加非浮点类型的主键，或改用仅载入的方案迁移该表。',
  'deliver.inService':
    '{no} 已将该数据库割接上线，再次割接会拒绝其用户的写入。请改用仅载入的方案；如果该库确已无人使用，请删除 perennial_alias 中该迁移的记录。',
  'deliver.otherCutover': '{no} 正在或已经割接到同一个数据库。请中止该迁移，或改用仅载入的方案。',
  'deliver.isSource': '源库和目标库是同一个数据库，无法单独冻结其中一方。请将新 ERP 安装到独立的数据库。',
  'deliver.trust':
    '目标库启用了二进制日志，只有 SUPER 账号才能创建触发器。请执行 SET GLOBAL log_bin_trust_function_creators = ON。',
  'deliver.counts':
    'MySQL 中的 {table} 有 {rows} 行，应为 {expected} 行。请撤销对该表的改动后重试，或重新载入。',
  'deliver.unguarded':
    '以下 MySQL 表在核对之后被修改了结构或丢失了触发器：{tables}。请重试，系统将重新核对全部数据。',
  'deliver.outOfStep':
    'MySQL 目标库与暂存库已不一致：其中一方曾从备份恢复，或 perennial_gate 被改动。本次迁移无法割接，请重新载入。',
  'deliver.stagingLost':
    '本次迁移的暂存库已不存在（例如从备份恢复之后），无法割接或回退。割接之前请重新载入；割接之后请结束护航。',
  'deliver.gateGone': 'MySQL 目标库中的 perennial_gate 表已不存在，用户的写入不再被捕获，本次迁移无法回退。',
  'deliver.followed': 'MySQL 中的 {table} 有 {rows} 行，均与迁移或用户写入的内容一致。',
  'deliver.since':
    '反向同步结束时，{table} 的所有行均已核对无误。共 {rows} 行，此后被修改或删除 {later} 行。',
  'deliver.unexplained': '反向同步结束时，{table} 有 {rows} 行发生了未被捕获的改动。',
  'deliver.unsure':
    '{table} 有数据与台账不一致，而可能导致差异的用户写入尚未读取。如仍在护航期，请在下一轮同步后重新验证。',
  'deliver.deepLive':
    '迁移后无人改动的数据共 {rows} 行，其中 {unmatched} 行与源数据不符；隔离区中人工修正过 {fixed} 行。',
  'deliver.unchecked': '尚未检查 MySQL 目标库的权限、触发器和存储引擎。',
  'deliver.privileges': '目标库账号权限不足。请执行：GRANT {privileges} ON `{database}`.* TO 该账号。',
  'deliver.triggersUnknown': '账号没有 TRIGGER 权限，无法确认以下表是否有触发器：{tables}。',
  'deliver.engine': '写入 {table}（{engine}）的数据无法准确撤销。请先将其转换为不保留行历史的 InnoDB 表。',
  'deliver.trigger':
    '触发器 {name} 产生的改动无法准确撤销。请用 IF @perennial_writes IS NULL THEN … END IF 包住其内容，或在载入前删除。',
  'deliver.triggerStays': '触发器 {name} 保持启用，演练不会触发它。如果它改动了迁移的值，写入将停止。',
  'deliver.repeated': '{no} 已向 {table} 写入过这些数据。如需替换，请对该迁移重新载入。',
  'deliver.gone': 'MySQL 目标库中已不存在 {name}。请恢复该对象，或重新载入。',
  'deliver.collision':
    '{column}：按目标库的排序规则（{collation}），“{value}”与“{other}”是同一个键。请修改或合并其中一个。',
  'deliver.refused': 'MySQL 拒绝写入 {table} 中键为 {key} 的行的值“{value}”：{reason}。请修正数据或映射。',
  'deliver.altered': 'MySQL 会把 {column} 的值“{value}”存为“{stored}”（键为 {key}）。请修正数据或映射。',
  'deliver.keyAltered': 'MySQL 保存时会改动 {table} 的键“{key}”。请修正数据或映射。',
  'deliver.orphans':
    '已写入的数据中，有 {rows} 行的 {column} 在 {parent} 中不存在。请补齐数据，或修正映射后重新载入。',
  'deliver.referred':
    '无法删除已写入 {table} 的数据：另有 {rows} 行通过 {column} 引用了它们。请先处理这些行。',
  'deliver.inUse':
    '无法删除已写入 {table} 的数据：用户已修改 {changed} 行、删除 {missing} 行（键：{keys}）。请先还原这些改动。',
  'deliver.keyTaken': '无法恢复 {table} 中被替换的数据：其唯一键已被新增的行占用。请先修改或删除该行。',
  'deliver.ended': '本次载入已中止、被替换或已关闭，不再写入目标库。',
  'deliver.equal': '已向 {table} 写入 {rows} 行，并从 MySQL 回读核对，所有值一致。',
  'deliver.differs':
    'MySQL 中的 {table} 与写入时不一致：写入 {rows} 行，被修改 {changed} 行，缺失 {missing} 行（键：{keys}）。',
  'deliver.deep':
    '源数据现有 {rows} 行，载入时为 {read} 行。已写入的数据中有 {unmatched} 行与源数据不符；隔离区中人工修正过 {fixed} 行。',
  'deliver.pending': '数据尚未全部写入 MySQL。',
  'deliver.stagingGone': '{no} 的暂存库已不存在（例如从备份恢复之后），无法核对已写入 MySQL 的数据。',
  'deliver.stagingGone.remedy': '请重新载入（`perennial migrate reload {no}`），新数据将替换这些数据。',
  'deliver.replaced': '本次迁移写入 MySQL 的数据已被 {no} 替换，请改为验证该迁移。',
} satisfies Translation<typeof en>;
