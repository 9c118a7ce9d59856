/** The console's wording of the legacy findings that name a command. */
export const legacyVariants: readonly (readonly [stored: string, english: string, chinese: string])[] = [
  [
    'put it with `perennial secret put {}`',
    'store it under Administration > Secrets',
    '请在“系统管理 > 凭据”中保存',
  ],
  [
    'correct its address: `perennial secret put` takes another, env:NAME is set where the worker runs',
    'correct its URL under Administration > Secrets, or set env:NAME where the worker runs',
    '请在“系统管理 > 凭据”中更正连接串，或在工作进程的环境中设置 env:NAME',
  ],
  [
    'name one of the register: `perennial register list sites`',
    'use a site from the list',
    '请使用列表中的站点',
  ],
  [
    'import it first: `perennial calendar import`, or leave `hours` out',
    'import it under Administration > Calendars, or remove `hours`',
    '请在“系统管理 > 工作日历”中导入，或删除 `hours`',
  ],
];
