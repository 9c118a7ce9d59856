import type { agent as en } from '../../en/errors/agent.ts';
import type { Translation } from '../../translate.ts';

export const agent = {
  'agent.registeredElsewhere': '站点代理 {id} 已登记在站点 {site}，请先撤销，或使用其他标识。',
  'agent.notActive': '站点 {site} 没有启用中的站点代理 {agent}。',
} satisfies Translation<typeof en>;
