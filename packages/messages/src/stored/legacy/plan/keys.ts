/** Keys, by which rows are told apart and found again. Written as `plan-check.ts` says. */
export const keys: readonly (readonly [english: string, chinese: string])[] = [
  [
    '"{}" has no primary key: it is read in one piece, from the start after every interruption',
    '“{}”没有主键：只能整表读取，每次中断后从头开始',
  ],
  [
    '"{}" has no primary key: nothing says how its rows are recognised',
    '“{}”没有主键：方案未说明如何识别其中的行',
  ],
  ['name a unique NOT NULL key in `key`', '请在 `key` 中填写唯一且 NOT NULL 的键'],
  [
    'add a primary key, or name a unique NOT NULL key in `upsertKey`; `upsertKey: []` moves the rows without one',
    '请增加主键，或在 `upsertKey` 中填写唯一且 NOT NULL 的键；写 `upsertKey: []` 则按无键表迁移',
  ],
  ['`{}` needs a key, and rows of "{}" have none', '`{}` 需要键，而“{}”的行没有键'],
  ['leave it out, or name a key in `upsertKey`', '请去掉该项，或在 `upsertKey` 中指定键'],
  [
    '"{}" gets rows of "{}", too, and without a key nothing tells them apart',
    '“{}”还会写入“{}”的行，没有键则无法区分',
  ],
  ['name a key in `upsertKey`', '请在 `upsertKey` 中指定键'],
  [
    'rows of "{}" have no key: equal ones are all kept, and the table is compared whole while the source stands still',
    '“{}”的行没有键：相同的行全部保留，源系统停写期间整表比对',
  ],
  [
    'give it a key where that takes too long, or where later writes have to go back',
    '如耗时过长，或切换后的写入需要回写，请为该表增加键',
  ],
  ['its rows have no key', '其行没有键'],
  ['rows whose {} is NULL have no place in the order of the key', '{} 为 NULL 的行无法按键排序'],
  ['name columns that are NOT NULL', '请填写 NOT NULL 的列'],
  ['name columns that are NOT NULL, or leave `key` out', '请填写 NOT NULL 的列，或去掉 `key`'],
  [
    'several rows of "{}" may have the same {}: no unique key says otherwise',
    '“{}”中可能有多行的 {} 相同：没有唯一键约束',
  ],
  [
    'more than one row of "{}" may have the same {}: no unique key says otherwise',
    '“{}”中可能有多行的 {} 相同：没有唯一键约束',
  ],
  ['name the columns of a unique key, or leave `key` out', '请填写唯一键的列，或去掉 `key`'],
  ['look up by a unique key, or create a unique index there', '请按唯一键查找，或在该处建立唯一索引'],
  ['{} columns find a row of "{}" ({}), {} are given', '查找“{2}”的一行需要 {1} 列（{3}），只给出了 {4} 列'],
  ['it has no primary key', '没有主键'],
  [
    'give a value for each column of `by`, which is the primary key unless you name others',
    '请为 `by` 的每一列给出取值；未另行指定时即主键',
  ],
  [
    'different rows of "{}" may get the same {} in "{}": the later ones are held back',
    '“{1}”的不同行在“{3}”中可能得到相同的 {2}：后到的行会被隔离',
  ],
  ['say mergeOn: [{}] where they are to become one', '需要合并时请写 mergeOn: [{}]'],
  ['a row whose {} is NULL is not recognised again', '{} 为 NULL 的行无法再次识别'],
  ['"{}" has no unique index on exactly ({})', '“{}”没有恰好建在（{}）上的唯一索引'],
  ['create one: {}', '请建立：{}'],
  ['rows of {} count as rows of "{}", from which they inherit', '{1} 继承自“{2}”，其行也计入“{2}”'],
  [
    'rules of "{}" rewrite what is written to it ({}): a row that changes later cannot be written over',
    '“{1}”的规则会改写写入的内容（{2}）：之后更改的行无法覆盖写入',
  ],
  [
    'drop them until the migration is over, or make triggers of them',
    '请在迁移结束之前删除这些规则，或改为触发器',
  ],
  [
    'the trigger "{}" of "{}" looks at whole transactions, and rows that belong together may come in two',
    '“{2}”的触发器“{1}”按整个事务检查，而相关的行可能分两个事务写入',
  ],
  [
    'ALTER TABLE "{}" DISABLE TRIGGER "{}" until the cut-over, and ask the same by an invariant',
    '切换之前请执行 ALTER TABLE "{}" DISABLE TRIGGER "{}"，并以不变量作同样的检查',
  ],
  ['until the migration is over: {}', '迁移结束之前请执行：{}'],
  [
    'the key ({}) of "{}" is DEFERRABLE: no row is recognised by it as it is written',
    '“{2}”的键（{1}）为 DEFERRABLE：写入时无法据此识别行',
  ],
  [
    'drop its constraint and add it again without DEFERRABLE, or name another `upsertKey`',
    '请删除该约束并以非 DEFERRABLE 重新建立，或另行指定 `upsertKey`',
  ],
  ['nothing is written to {}, by which rows are recognised', '用于识别行的 {} 没有写入'],
  ['map these columns, or name another `upsertKey`', '请映射这些列，或另行指定 `upsertKey`'],
  [
    'several rows of "{}" may belong to one of "{}": no unique key on ({})',
    '“{}”中可能有多行对应“{}”的同一行：（{}）上没有唯一键',
  ],
  ['join by a unique key of the merged table', '请按被合并表的唯一键关联'],
  ['join by what is unique', '请按唯一的列关联'],
  ['rule "{}" gives a default, but stands at the table', '规则“{}”给出默认值，却写在表上'],
  ['move it to the column it is the default of', '请移到该默认值所属的列'],
  [
    '"{}" numbers {} itself, and a row that changes later cannot be given its number again',
    '“{}”自行为 {} 编号，之后变更的行无法取回原编号',
  ],
];
