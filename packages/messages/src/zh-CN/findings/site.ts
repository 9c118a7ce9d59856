import type { site as en } from '../../en/findings/site.ts';
import type { Translation } from '../../translate.ts';

export const site = {
  'site.agentSilent': '站点代理已停止领取任务。',
  'site.agentUnexpected': '站点代理返回了意外的响应。',
  'site.versionTimeout': '站点报告版本超时。',
  'site.windowsScripts': '站点代理运行在 Windows 上，不支持脚本、日志采集、内置备份和自动演练。',
  'site.windowsPlan': 'Windows 站点（{sites}）不支持脚本：{scripts}。',
  'site.windowsBackups': 'Windows 站点（{sites}）不支持内置备份。',
  'site.windowsRemedy': '请改用人工步骤，以及 HTTP 或 SQL 探测。',
  'site.windowsFits': '站点代理运行在 Windows 上，各项检查和升级步骤均无需脚本。',
  'site.noShell': '无法启动 shell：{detail}',
  'site.shellKilled': 'shell 被 {signal} 终止。',
  'site.hostKeyChanged': '主机的 {kind} 公钥与登记的不一致。',
  'site.folderNotAllowed':
    '站点未填写 SSH 主机，也无权使用本系统服务器上的目录 {folder}。请填写 SSH 主机，或请运维人员将该目录加入 PERENNIAL_SITE_FOLDERS。',
  'site.agentUnreachable': '当前进程无法连接站点代理 {id}。',
  'site.connectionLost': '连接中断，或 shell 已退出。',
  'site.shellRefused': '无法在 {host} 上打开 shell。',
  'site.versionUnknown':
    '站点未报告版本，请让其 target 或代理配置中的 `facts` 输出 version=1.2.0 这样的内容。',
  'site.version': '站点的版本为 {version}。',
  'site.wrongVersion': '站点的版本为 {version}，应为 {wanted}。',
  'site.spaceUnknown': '可用磁盘空间未知。',
  'site.space': '可用空间为 {freeBytes} 字节，需要 {wanted} 字节。',
  'site.diskFull': '磁盘已满。',
  'site.spaceNeeded': '{folder} 可用 {free} MB，需要 {needed} MB。',
  'site.sessionsKept': '数据库服务器不会更改方案中备份步骤所用的字符集。',
  'site.sessionsChanged':
    '该数据库服务器会更改会话的字符集，方案中的旧版备份步骤会丢失字符。请改用当前的内置步骤重新规划升级。',
  'site.sessionsUnknown':
    '方案中的旧版备份步骤可能丢失字符。请改用当前的内置步骤重新规划升级；若服务器未设置 init_connect，且客户端与服务器版本一致，也可接受此问题。',
  'site.noIncidents': '没有未关闭的 P1 或 P2 工单。',
  'site.incidents': '未关闭的 P1 或 P2 工单：{tickets}。',
  'site.planChanged': '升级方案已变更，请跳过该站点，待新方案签署后重试。',
  'site.releaseWithdrawn': '版本 {release} 已撤回，请跳过该站点或中止升级。',
  'site.correctInstalled': '{evidence}请跳过该站点，更正其主数据中的 `installed` 后重新制定方案。',
  'site.stepTimeout': '步骤超时，已终止。',
  'site.stepExit': '步骤的退出码为 {code}。',
  'site.stepInterrupted': '步骤被中断，结果未知。',
  'site.endedAs': '结束状态为“{siteState}”。',
  'site.rehearsalFailed': '站点 {site} 的演练失败。{why}',
  'site.notInPlan': '不在方案的第 {version} 版中。',
  'site.handedOver': '已转为人工处理。',
} satisfies Translation<typeof en>;
