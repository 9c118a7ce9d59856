export const abort = {
  'about':
    '将移除旧系统中的变更捕获，并清除新系统中已载入的数据。载入后在新系统中新增或修改的记录会先另存。目标库为 MySQL 时，须先撤销对已载入记录的修改才能中止。',
  'skip': '跳过受阻的步骤',
  'skip.about': '将跳过此步，继续中止。{left}',
  'removed': '已清除新系统中载入的数据。',
  'saved': '清除前已将 {rows} 行另存到新系统的 {table} 表。',
  'left.endRehearsal': '演练所用的模式仍留在数据库中。',
  'left.stopDelta': '变更捕获仍留在旧系统中。如果该数据库还在，请删除其触发器或复制槽。',
  'kept': '因重新载入而结束。已载入的数据保留至后续迁移将其替换。',
  'left.clearStaging': '暂存数据仍留在暂存库中。',
  'left.discardLoad': '已载入的数据仍留在新系统中。',
} as const;
