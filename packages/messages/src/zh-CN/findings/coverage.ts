import type { coverage as en } from '../../en/findings/coverage.ts';
import type { Translation } from '../../translate.ts';

export const coverage = {
  'coverage.kind.databases': '数据库（账套）',
  'coverage.kind.accounts': '可写入的账号',
  'coverage.kind.sessions': '当前连接',
  'coverage.kind.jobs': '定时任务',
  'coverage.kind.objects': '数据库对象',
  'coverage.kind.links': '链接的目录和文件',
  'coverage.kind.files': '配置文件',
  'coverage.covered': '已纳入的{kind}：{names}。',
  'coverage.excluded': '已明确排除的{kind}：{names}。',
  'coverage.excludedDatabases': '同一服务器上有 {count} 个数据库已明确排除。',
  'coverage.otherDatabases':
    '同一服务器上另有 {count} 个数据库不在备份、比对和回退范围内。如其中可能有贵方的账套，请向服务商核实。',
  'coverage.uncovered.databases': '以下数据库不在备份、比对和回退范围内：{names}。',
  'coverage.uncovered.files': '以下配置文件不在备份、比对和回退范围内：{names}。',
  'coverage.uncovered.links': '对以下链接指向的内容，回退只补回缺失的文件，不还原被修改的文件：{names}。',
  'coverage.uncovered.accounts': '以下账号不会被暂停，升级期间仍可写入：{names}。',
  'coverage.uncovered.jobs': '以下定时任务无法自动暂停：{names}。',
  'coverage.held.jobs': '升级期间暂停以下定时任务：{names}。',
  'coverage.ownObjects': '客户自建的数据库对象（升级后必须保留）：{names}。',
  'coverage.noPeers': '尚未勘查过同版本的其他站点，没有对照，无法区分哪些数据库对象是客户自建的。',
  'coverage.missing':
    '站点声明纳入以下数据库，但所用账号看不到它们，或它们属于其他站点：{names}。请核对名称或授予权限。',
  'coverage.hidden': '可能还有未发现的{kinds}：账号缺少 {detail} 权限。',
  'coverage.unread': '未能勘查{kinds}：{detail}',
  'coverage.complete': '勘查发现的各项均已纳入或明确排除。',
  'coverage.unsignedPaths': '站点代理只在执行已签署的方案时才查看其目录之外的路径。',
  'coverage.tooMany': '数量过多，未能全部列出。',
  'coverage.atAgent': '使用站点代理的站点从代理配置文件读取 cover。请把它写入代理配置文件或产品文件。',
  'coverage.at': '{site}：{finding}',
  'coverage.untested': '尚未运行站点测试。',
  'coverage.partial': '服务商未能查全{kinds}，未发现的部分不受保护。',
  'coverage.held.accounts':
    '升级期间暂停以下账号的写入（ERP 自身使用的除外）：{names}。其间失败的消息需事后重发。',
  'coverage.together': '以下账套一起备份、一起回退：{names}。',
  'coverage.check': '请核对是否有遗漏。',
  'coverage.decide': '服务商可在站点勘查中逐项纳入或排除。',
  'coverage.decideDatabases':
    '请在站点勘查中排除或纳入同一服务器上的其他数据库后重试；若修改了产品设置，须重新生成升级方案。',
  'coverage.decideWriters':
    '回退会丢弃以下账号或任务写入的数据：{names}。请授予暂停它们所需的权限，或在 `writers.commands` 中添加同名条目，或在站点勘查中将其排除。',
  'coverage.more': '另有 {count} 条同类事项，见方案警告。',
  'coverage.later': '以下数据库是升级之后才纳入的，不会随之回退：{names}。',
  'coverage.laterUnknown': '仅回退以下数据库：{names}。未能读取数据库清单，无法确认升级后是否新增了账套。',
} satisfies Translation<typeof en>;
