import type { url as en } from '../../en/errors/url.ts';
import type { Translation } from '../../translate.ts';

export const url = {
  'url.scheme': '不支持 {scheme} 协议，请使用 https。',
  'url.noTls': '{host} 未使用 TLS，请改用 https，或请运维人员将 {host} 加入 {setting}。',
  'url.forbiddenAddress': '不允许连接地址 {host}。',
  'url.noAddress': '{host} 没有解析到任何地址。',
  'url.forbiddenHost': '{host} 解析到地址 {address}，不允许连接该地址。',
} satisfies Translation<typeof en>;
