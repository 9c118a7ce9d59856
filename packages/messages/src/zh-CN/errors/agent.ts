import type { agent as en } from '../../en/errors/agent.ts';
import type { Translation } from '../../translate.ts';

export const agent = {
  'agent.registeredElsewhere': '站点代理 {id} 已登记在站点 {site}，请先撤销，或使用其他标识。',
  'agent.notActive': '站点 {site} 没有启用中的站点代理 {agent}。',
  'agent.unsigned': '消息的签名与站点代理登记的密钥不符。',
  'agent.stale': '消息的时间戳过旧或超前，请校准站点代理的时间，或重新发送。',
  'agent.replayed': '该消息已接收过。',
  'agent.revoked': '站点代理已被撤销，请重新登记。',
  'agent.tooOld': '站点代理 {id} 的版本低于 0.3.0，请在站点安装当前版本的 perennial-site-agent。',
  'agent.notPlanned': '该消息的内容不在方案中。',
  'agent.unknown': '站点代理不存在。',
  'agent.messageRefused': '消息被拒绝（{reason}）。{why}',
  'agent.notFound': '站点代理 {id} 不存在。',
  'agent.databaseAddress': '须为主机和端口，可附 PostgreSQL 库名，如 10.0.0.5:5432/erp',
} satisfies Translation<typeof en>;
