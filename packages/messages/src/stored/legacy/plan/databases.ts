/** The databases as they are: rows, rights, room, encodings. Written as `plan-check.ts` says. */
export const databases: readonly (readonly [english: string, chinese: string])[] = [
  ['"{}" of the target holds rows already', '目标库的“{}”中已有数据'],
  ['save what is needed of them, then empty the table', '请保存需要的数据，然后清空该表'],
  [
    '"{}" is written by /tables/{} too, and copy needs it empty',
    '“{}”也由 /tables/{} 写入，而 copy 要求该表为空',
  ],
  ['use mode: upsert', '请使用 mode: upsert'],
  ['the source\'s user lacks {} on "{}"', '源库用户缺少“{2}”的 {1} 权限'],
  ['the target\'s user lacks {} on "{}"', '目标库用户缺少“{2}”的 {1} 权限'],
  [
    'GRANT USAGE ON SCHEMA "{}" and GRANT {} ON "{}"."{}" to that user',
    '请为该用户执行 GRANT USAGE ON SCHEMA "{}" 和 GRANT {} ON "{}"."{}"',
  ],
  ['GRANT {} ON "{}"."{}" to that user', '请为该用户执行 GRANT {} ON "{}"."{}"'],
  ['GRANT {} ON "{}" to that user', '请为该用户执行 GRANT {} ON "{}"'],
  [
    'policies of "{}" (row level security) hide rows from the source\'s user',
    '“{}”的行级安全策略对源库用户隐藏了部分行',
  ],
  [
    'policies of "{}" (row level security) hide rows from the target\'s user',
    '“{}”的行级安全策略对目标库用户隐藏了部分行',
  ],
  [
    'ALTER ROLE that user BYPASSRLS; or, where it owns the table, ALTER TABLE … NO FORCE ROW LEVEL SECURITY for the time of the move',
    '请为该用户执行 ALTER ROLE … BYPASSRLS；若该用户是表的所有者，可在迁移期间执行 ALTER TABLE … NO FORCE ROW LEVEL SECURITY',
  ],
  [
    'the target\'s user may not create the schema "perennial", where the ledger is kept',
    '目标库用户无权建立存放台账的模式“perennial”',
  ],
  [
    'GRANT CREATE ON DATABASE, or create the schema for that user',
    '请执行 GRANT CREATE ON DATABASE，或为该用户建立该模式',
  ],
  ['about {} are needed at the target, {} are free', '目标库约需 {}，剩余 {}'],
  ['free {} or more', '请至少释放 {}'],
  ['about {} are needed at the target', '目标库约需 {}'],
  [
    'how much is free was not measured, as only a superuser may ask it',
    '剩余空间未测量，只有超级用户可以查询',
  ],
  [
    'look at the disk of the target (df), or check with such a user',
    '请查看目标库的磁盘（df），或以超级用户重新检查',
  ],
  ['not measured', '未测量'],
  ['rows that the target holds already', '目标库已有的数据'],
  ['rights of the users at source and target', '两侧用户的权限'],
  ['rights on "{}" of the source', '源库“{}”的权限'],
  ['rights on "{}" of the target', '目标库“{}”的权限'],
  ['rows of "{}" in the target', '目标库“{}”的行数'],
  ['whether the source keeps a log of changes', '源库是否保留变更日志'],
  ['whether the lag of standbys can be seen', '能否查看备库的延迟'],
  ['roles that the checks of `smoke` take on', '`smoke` 检查所用的角色'],
  ["the target's user may not see how far its standbys are behind", '目标库用户无权查看备库的延迟'],
  ['whether the load of the source can be seen', '能否查看源库的负载'],
  ["the source's user may not see what other sessions do", '源库用户无权查看其他会话的活动'],
  [
    "the source's user may not see whether it is a replica, and how far behind",
    '源库用户无权查看它是否为从库及其延迟',
  ],
  [
    'GRANT REPLICATION CLIENT ON *.* to that user; from MariaDB 10.5 on: SLAVE MONITOR',
    '请为该用户执行 GRANT REPLICATION CLIENT ON *.*；MariaDB 10.5 起为 SLAVE MONITOR',
  ],
  ['files have no server that could be busy', '文件没有会繁忙的服务器'],
  ['leave `maxActiveSessions` out', '请去掉 `maxActiveSessions`'],
  [
    '"{}" is asked as the plan\'s own user, who may see what users of the new system may not',
    '“{}”以方案自身的用户查询，该用户可能看到新系统用户看不到的内容',
  ],
  ['name one of their roles in `role`', '请在 `role` 中填写他们的某个角色'],
  [
    'a change of "{}" alone does not reach rows of "{}" that were copied before',
    '仅“{}”发生变化时，不会更新“{}”中已复制的行',
  ],
  [
    'a change of "{}" alone reaches rows of "{}" that were copied before once the source stands still',
    '仅“{}”发生变化时，“{}”中已复制的行要到源库冻结后才更新',
  ],
  [
    '"{}" is not followed: what changes in it after it was copied is found and written once the source stands still',
    '不跟踪“{}”的更改：复制后的更改在源库冻结后查出并写入',
  ],
  [
    '"{}" is not followed: whatever changes in it after it was copied calls the cut-over off',
    '不跟踪“{}”的更改：复制后的任何更改都会使切换取消',
  ],
  [
    'let nobody write to it meanwhile, or say { by: log }, which takes a key',
    '请确保其间无人写入，或使用 { by: log }（该表需有键）',
  ],
  ['the cut-over is called off where one differs', '如有不一致，切换将被取消'],
  [
    'leave "{}" as it is until then, or update the rows it concerns, if only to what they are',
    '在此之前请勿改动“{}”，或更新相关的行（可原值更新）',
  ],
  ['the target refuses this query: {}', '目标库拒绝此查询：{}'],
  [
    'correct it, or grant its role USAGE on the schema and SELECT on the tables',
    '请更正查询，或授予其角色该模式的 USAGE 权限和相关表的 SELECT 权限',
  ],
  ['GRANT pg_read_all_stats to that user', '请为该用户执行 GRANT pg_read_all_stats'],
  ['check again with a connection that may see it ({})', '请用有权查看的连接重新检查（{}）'],
  ['the target is kept in {}, which not every character has', '目标库编码为 {}，无法容纳全部字符'],
  ['create it with ENCODING UTF8', '请以 ENCODING UTF8 建库'],
  ['the source ({}) does not say how its bytes are to be read', '源库（{}）没有说明其字节的编码'],
  ['give one of {}', '请填写其中之一：{}'],
  [
    'the source is kept in {}; read as {} every character beyond ASCII is wrong',
    '源库编码为 {}；若按 {} 读取，ASCII 以外的字符都会出错',
  ],
  ['leave `encoding` out', '请去掉 `encoding`'],
  [
    '{} of {} texts looked at in "{}"."{}" cannot be read as {}',
    '抽查“{3}”.“{4}”的 {2} 个文本，其中 {1} 个无法按 {5} 读取',
  ],
  ['nor can those of {} more columns', '另有 {} 列也是如此'],
  [
    '{} has no maintenance window within 400 days that is as long as cutover.freezeMs',
    '{} 在 400 天内没有长达 cutover.freezeMs 的维护窗口',
  ],
  [
    'agree on one and enter it as `maintenance` of the site, or leave `withinWindows` out',
    '请约定窗口并在站点台账中登记 `maintenance`，或去掉 `withinWindows`',
  ],
  ['say encoding: {}, which reads them', '请填写 encoding: {}，即可读取'],
  ['say "encoding": "{}" in {}.columns beside the file', '请在文件旁的 {2}.columns 中填写 "encoding": "{1}"'],
  ['migrate "{}" by a plan of its own with encoding: {}', '请以单独的方案迁移“{}”，并填写 encoding: {}'],
];
