/** Names and places that a plan gives. Written as `plan-check.ts` says. */
export const names: readonly (readonly [english: string, chinese: string])[] = [
  ['the source has no table "{}"', '源库没有表“{}”'],
  ['the target has no table "{}"', '目标库没有表“{}”'],
  ['table "{}" of the source has no column "{}"', '源库的表“{}”没有列“{}”'],
  ['table "{}" of the target has no column "{}"', '目标库的表“{}”没有列“{}”'],
  ['did you mean "{}"?', '是否指“{}”？'],
  ['there are: {}', '现有：{}'],
  ['there is no site {}', '没有站点 {}'],
  ['correct the name', '请更正名称'],
  ['correct the name, or grant the right to see the table', '请更正名称，或授予查看该表的权限'],
  [
    'name one of the register: `perennial register list sites`',
    '请填写已登记的站点：`perennial register list sites`',
  ],
  ['correct the connection', '请更正连接'],
  ['correct the kind, or the connection', '请更正 kind 或连接'],
  ['the plan says {}, the source is {}', '方案写的是 {}，源库实际是 {}'],
  ['the target is {}, not {}', '目标库是 {}，不是 {}'],
  ['the target is PostgreSQL {}: a load takes {} or newer', '目标库为 PostgreSQL {}：载入需要 {} 或更高版本'],
  ['upgrade it, or name a newer one', '请升级，或另行指定较新的目标库'],
];
