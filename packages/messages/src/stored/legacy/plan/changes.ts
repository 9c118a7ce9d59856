/** How changes of the source are followed. Written as `plan-check.ts` says. */
export const changes: readonly (readonly [english: string, chinese: string])[] = [
  ['what changes in "{}" after it was copied stays behind', '“{}”复制之后的变更不会迁移'],
  [
    'say delta: { by: log }, or { by: none } where it does not change',
    '请写 delta: { by: log }；不再变更的表写 { by: none }',
  ],
  ['"{}" is {}: it says not when a row was changed', '“{}”是 {}，不能说明行的变更时间'],
  ['name a column of a timestamp type, or use delta by log', '请填写时间戳类型的列，或使用 delta by log'],
  [
    'the key in "{}" is made from more than the key of "{}": of a row that changed nobody knows where it lies',
    '“{}”的主键不只由“{}”的主键得出：行变更后无法得知其所在',
  ],
  [
    'the key in "{}" is made from more than the key of "{}": of a row that changed nobody knows where it lies, unless the log tells the whole row',
    '“{}”的主键不只由“{}”的主键得出：行变更后无法得知其所在，除非日志记录整行',
  ],
  [
    'the log does not tell {} of changed rows of "{}", by which they are found',
    '日志不包含“{2}”中被更改行的 {1}，而查找这些行需要它',
  ],
  [
    'ALTER TABLE "{}" REPLICA IDENTITY FULL before the run begins',
    '请在运行开始前执行 ALTER TABLE "{}" REPLICA IDENTITY FULL',
  ],
  [
    'ALTER TABLE "{}" REPLICA IDENTITY FULL before the run begins, and each of its partitions if it has any',
    '请在运行开始前执行 ALTER TABLE "{}" REPLICA IDENTITY FULL；分区表的每个分区也须执行',
  ],
  [
    'use { by: none }, or recognise rows by what follows from their key',
    '请使用 { by: none }，或以可由主键得出的列识别行',
  ],
  ['"{}" of "{}" says nothing of changes in "{}"', '“{2}”的“{1}”不能说明“{3}”的变更'],
  ['use { by: log }, or { by: none }', '请使用 { by: log } 或 { by: none }'],
  [
    'deleted rows are found by comparing keys, and "{}" has rows of {}, too',
    '删除的行通过比较主键发现，而“{}”中还有 {} 的行',
  ],
  [
    'rows deleted from "{}" leave nothing in {}: the keys of both sides are compared once the source stands still, and every row is read again',
    '从“{}”删除的行不会在 {} 中留下痕迹：源库冻结后会比较两侧的主键，并重新读取每一行',
  ],
  [
    'use { by: log } where the source may not stand still for so long',
    '源库不能停用这么久时，请使用 { by: log }',
  ],
  [
    'set wal_level = logical and use a role with REPLICATION; or grant CREATE on the schema and TRIGGER on the table; or use { by: none }',
    '请设置 wal_level = logical 并使用具有 REPLICATION 的角色；或授予该模式的 CREATE 和该表的 TRIGGER；或使用 { by: none }',
  ],
  [
    'grant CREATE, DROP and TRIGGER on the database, and where it has a binary log set log_bin_trust_function_creators = ON; or use { by: none }',
    '请授予该数据库的 CREATE、DROP 和 TRIGGER，启用二进制日志时另设 log_bin_trust_function_creators = ON；或使用 { by: none }',
  ],
  ['whether changes of the source can be followed', '能否跟踪源库的变更'],
  [
    'whether the source is a replica, whose triggers may miss changes',
    '源库是否为从库（从库的触发器可能遗漏变更）',
  ],
  [
    'the source is a replica: its triggers do not see the rows that its primary changes',
    '源库是从库：其触发器不会因主库变更的行而触发',
  ],
  [
    'name the primary as the source; or set wal_level = logical and use a role with REPLICATION; or use { by: updatedAt, column: … }',
    '请以主库为源库；或设置 wal_level = logical 并使用具有 REPLICATION 的角色；或使用 { by: updatedAt, column: … }',
  ],
  [
    'name the primary as the source; or, on MariaDB, SET GLOBAL slave_run_triggers_for_rbr = YES; or use { by: updatedAt, column: … }',
    '请以主库为源库；或在 MariaDB 上执行 SET GLOBAL slave_run_triggers_for_rbr = YES；或使用 { by: updatedAt, column: … }',
  ],
  [
    '"{}" of "{}" {}: every look for changes reads the whole table',
    '“{2}”的“{1}”没有索引：每次查找变更都要读取整表',
  ],
  ['create one: an index on {} ({})', '请建立索引：{}（{}）'],
  ['files have no log of changes', '文件没有变更日志'],
  ['use { by: none }', '请使用 { by: none }'],
  [
    'use { by: none }, and let nobody change them while they are copied',
    '请使用 { by: none }，复制期间不得修改',
  ],
  [
    'use { by: none }, and let nobody change them while they are copied; or make it a table of its own',
    '请使用 { by: none }，复制期间不得修改；或改为单独的表',
  ],
  ['changes of "{}" cannot be told apart: it has no key', '“{}”没有键，无法区分各行的变更'],
  [
    'give the table a primary key, or name a unique one in `key`',
    '请为该表增加主键，或在 `key` 中填写唯一键',
  ],
  [
    'give the table a primary key of the parent’s key and $index, and map it',
    '请以父表的键和 $index 作为该表的主键，并映射它',
  ],
  ['rows of "{}" cannot be recognised again: {}', '“{}”的行无法再次识别：{}'],
  [
    'a change of "{}" does not say which row of "{}" it belongs to: they are joined by {}',
    '“{}”的变更没有说明属于“{}”的哪一行：两者按 {} 关联',
  ],
  [
    'of rows of "{}" that are taken for one nobody knows which was written, so their changes cannot be followed',
    '“{}”中合并为一行的各行，无法得知写入的是哪一行，因此不能跟踪其变更',
  ],
  ['the source keeps no log that tells changes', '源库没有可读取变更的日志'],
  [
    'set wal_level = logical (MySQL: binlog_format = ROW), or use { by: none }',
    '请设置 wal_level = logical（MySQL：binlog_format = ROW），或使用 { by: none }',
  ],

  ['"{}" of "{}" says nothing of changes in "{}"', '“{2}”的“{1}”不反映“{3}”的变更'],
  [
    'ALTER TABLE "{}" REPLICA IDENTITY FULL before the run begins',
    '请在运行开始前执行 ALTER TABLE "{}" REPLICA IDENTITY FULL',
  ],
  [
    'changes of "{}" cannot be followed: no log tells them, and triggers may not be set up',
    '无法跟踪“{}”的变更：没有日志，也不允许建立触发器',
  ],
];
