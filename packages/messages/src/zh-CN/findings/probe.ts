import type { probe as en } from '../../en/findings/probe.ts';
import type { Translation } from '../../translate.ts';

export const probe = {
  'probe.page': '以 {method} 访问 {url}，返回状态码 {status}',
  'probe.otherStatus': '以 {method} 访问 {url}，返回状态码 {status}，应为 {expected}',
  'probe.textMissing': '以 {method} 访问 {url}，返回状态码 {status}，但页面中没有“{text}”',
  'probe.textMissingInStart': '以 {method} 访问 {url}，返回状态码 {status}，但页面的前 1 MB 中没有“{text}”',
  'probe.portOpen': '{address} 可以连接',
  'probe.query': '查询结果为 {value}',
  'probe.script': '脚本退出码为 {code}',
  'probe.timeout': '{ms} 毫秒内没有返回结果',
  'probe.tooLarge': '结果超过站点代理 900 kB 的发送上限。',
  'probe.noAgents': '当前进程无法连接站点代理。',
  'probe.noResult': '站点代理未返回结果。',
  'probe.collectorRan': '采集正常。',
  'probe.collectorFailed': '采集未完成，可在工单中采集一次并查看原始输出。',
  'probe.collectorPrivilege':
    '数据库账号看不到其他会话，请授予 PROCESS（MySQL）或 pg_read_all_stats（PostgreSQL）。',
  'probe.collectorNoFile': '日志文件不存在或无权读取。',
  'probe.collectorAgent': '站点代理离线，或版本过旧、不支持采集。',
  'probe.replica': '该数据库是只读从库，数据可能滞后。请为站点配置主库的连接。',
  'probe.busy': '站点正在执行其他查询，{ms} 毫秒内未返回结果',
  'probe.certificate': '{host} 的证书有效期至 {until}',
  'probe.disk': '{path} 所在磁盘已用 {percent}%，剩余 {free} GiB。',
  'probe.noDisk': '站点代理未找到 {path} 所在的磁盘。',
  'probe.diskNeedsAgent': '磁盘探测需要站点代理，并将其设为站点的 checkAgent。',
  'probe.secretNotListed':
    '站点未登记密钥 {key}。如需在探测中使用，请在站点的 `secrets` 中添加 `{key}: {name}`。',
  'probe.ca': '请粘贴以 -----BEGIN CERTIFICATE----- 开头的 PEM 格式 CA 证书，不要包含私钥。',
  'probe.unknownIssuer': '{origin} 的证书不是由受信任的机构签发的，请在“CA 证书”（ca）中填写签发机构的证书。',
  'probe.secretElsewhere':
    '密钥只能发往站点的 url，或 PERENNIAL_SITE_ALLOW 中专为该站点列出的主机，不能发往 {origin}。',
  'probe.sqlServer': '不支持直接连接 SQL Server。请改用 HTTP 或 TCP 探测，或上传查询结果。',
  'probe.notDatabaseUrl': '连接串须以 postgres:// 或 mysql:// 开头',
  'probe.credentials': '数据库拒绝登录：用户名或密码错误，或该账号不允许从此主机连接。请更正连接串。',
  'probe.unknownDatabase': '数据库不存在，或该账号无权访问。请检查数据库名和账号授权。',
  'probe.mayWrite': '该数据库账号有写权限（{privilege}），请改用只读账号。',
  'probe.serverSpace': '未检查：数据库服务器须有 {size} MB 可用空间，用于试恢复。',
  'probe.backupFolder': '备份可写入 {folder}。',
  'probe.noDataFolder': '数据目录 {folder} 不存在。',
} satisfies Translation<typeof en>;
