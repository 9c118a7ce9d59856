import type { siteTest as en } from '../../en/findings/site-test.ts';
import type { Translation } from '../../translate.ts';

export const siteTest = {
  'siteTest.unsigned': '客户尚未签署此项，请执行 perennial monitor request-signature {site}',
  'siteTest.needsCheckAgent': '站点代理只在方案签署后执行此项。如需提前测试，请配置站点的 checkAgent',
  'siteTest.mayWrite': '该回归测试可能修改数据，只在升级时执行',
  'identity.same': '以下配置连接的是同一数据库或其备库：{routes}',
  'identity.different': '{routes} 与 {main} 连接的不是同一个数据库，请更正站点的连接配置。',
  'identity.replica': '{routes} 连接的是从库或只读库，无法确认其数据来源。请核实它同步的是 {main} 的数据库。',
  'identity.unread': '无法识别 {routes} 连接的数据库：{detail}',
  'identity.production': '此预演站点通过 {route} 连接到了生产站点 {site} 的数据库，请为其配置独立的数据库。',
  'identity.ownDatabase': '没有生产站点使用此数据库。',
  'identity.separate': '没有生产站点使用此数据库。{total} 个生产站点中有 {count} 个配置了数据库，均已核对。',
  'identity.unreachable':
    '无法读取 {sites} 的数据库，因此不能确认演练不会影响生产。请处理 {site} 的问题后重试：{detail}',
  'identity.notCompared':
    '无法确认预演数据库与生产数据库相互独立。以下 {count} 个站点的数据库无法识别，请对其运行站点测试：{sites}',
  'siteTest.noConnection': '该站点尚未连接数据库',
  'siteTest.noTime': '站点测试已超时，此项未完成',
  'siteTest.noAgent': '站点代理 {id} 已吊销或未在此站点登记，请执行 perennial agent add',
  'siteTest.agentSilent': '站点代理 {id} 不在线，请在站点启动 perennial-site-agent',
  'siteTest.agentPolls': '站点代理 {id} 在线',
  'siteTest.noBash': '站点未安装 bash，无法执行第 2 版方案',
  'siteTest.noFolder': '目录 {folder} 不存在或不可写，请检查 target.folder',
  'siteTest.folderWritable': '目录 {folder} 可写',
  'siteTest.otherEngine': '站点的数据库是 {found}，而 engine 配置为 {engine}',
  'siteTest.noEngine':
    '无法确定站点 {site} 的数据库类型。请在站点的“数据库”中填写 PostgreSQL、MySQL 或 MariaDB，或保存其连接串。',
  'siteTest.connected': '已使用账号 {user} 连接数据库',
  'siteTest.queryRan': '查询执行成功',
  'siteTest.syntaxError': '脚本 {path} 有语法错误：{detail}',
  'siteTest.syntaxValid': '{count} 个脚本语法正确；会更改站点的脚本未执行',
  'siteTest.allPassed': '站点测试的 {count} 项全部通过',
  'siteTest.failedAt': '站点 {site} 的测试项 {id} 未通过：{evidence}',
  'siteTest.fixIt': '请在维护窗口前修正站点配置或升级方案',
  'siteTest.notTriedAt': '站点 {sites} 的以下项目尚未测试：{ids}。',
  'siteTest.triedLater': '方案签署后，除回归测试外，其余项目会在用户下线前测试',
  'siteTest.noDatabase':
    '未配置数据库，无法比对数据。请配置站点的 connection，或在代理的 secrets 中配置 DATABASE_URL',
  'siteTest.unreadable': '数据比对无法读取表 {table}。请授予读取全部行的权限，或将其列入 volatile：{detail}',
  'siteTest.readable': '数据比对所需的 {count} 张表均可读取',
  'siteTest.tablesAtAgent': '站点代理只在方案签署后读取数据表，此项将在升级前检查中测试',
  'siteTest.inconclusive': '查询已执行，但无法得出完整结论；安全审查中会说明缺少什么。',
} satisfies Translation<typeof en>;
