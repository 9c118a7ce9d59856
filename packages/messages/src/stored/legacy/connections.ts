/** What is wrong with a connection, told before anything of a database is known; written as in `plan-check.ts`. */
export const connections: readonly (readonly [english: string, chinese: string])[] = [
  ['there is no secret {}', '没有名为 {} 的密钥'],
  ['put it with `perennial secret put {}`', '请用 `perennial secret put {}` 存入'],
  ['the worker has no setting {}', '工作进程没有设置 {}'],
  ['{}: the database refuses the credentials', '{}：数据库拒绝了凭据'],
  ['{}: there is no database of that name', '{}：没有该名称的数据库'],
  [
    'correct its address: `perennial secret put` takes another, env:NAME is set where the worker runs',
    '请更正其地址：用 `perennial secret put` 重新存入，env:NAME 则在工作进程所在处设置',
  ],
  ['{}: it is no postgres:// address', '{}：不是 postgres:// 地址'],
  ['{}: it is no mysql:// address', '{}：不是 mysql:// 地址'],
  ['of another kind of database, say which: kind: mysql', '其他类型的数据库请注明：kind: mysql'],
  ['of another kind of database, say which: kind: postgres', '其他类型的数据库请注明：kind: postgres'],
  ['there is no schema "{}"; there are: {}', '没有模式“{}”；现有：{}'],
  ['there is no database "{}"; there are: {}', '没有数据库“{}”；现有：{}'],
  ['{}: the folder cannot be read ({})', '{}：无法读取该文件夹（{}）'],
];
