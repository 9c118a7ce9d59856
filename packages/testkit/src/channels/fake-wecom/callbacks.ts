/** WeCom's side of callbacks. It encrypts with the official package, so that two implementations meet. */
import { randomUUID } from 'node:crypto';
import { decrypt, encrypt, getSignature } from '@wecom/crypto';

export const corp = {
  corpId: 'ww0123456789abcdef',
  agentId: 1_000_002,
  openKfId: 'wkTestAccount',
  robotKey: 'test-robot-key',
  secret: 'test-app-secret',
  token: 'testToken',
  encodingAesKey: 'abcdefghijklmnopqrstuvwxyz0123456789ABCDEFE',
};

/** What to post to the callback URL. `query` starts with `?`. */
export type Callback = { query: string; body: string };

const xmlOf = (fields: Record<string, string | number>): string =>
  `<xml>${Object.entries(fields)
    .map(
      ([name, value]) => `<${name}>${typeof value === 'number' ? value : `<![CDATA[${value}]]>`}</${name}>`,
    )
    .join('\n')}</xml>`;

const signed = (text: string, at: number, keys: typeof corp) => {
  const encrypted = encrypt(keys.encodingAesKey, text, keys.corpId);
  const [timestamp, nonce] = [String(Math.floor(at / 1000)), randomUUID().slice(0, 8)];
  return {
    encrypted,
    query: { msg_signature: getSignature(keys.token, timestamp, nonce, encrypted), timestamp, nonce },
  };
};

/** `other` replaces keys, for a callback that must be refused. */
export const callbackOf = (
  fields: Record<string, string | number>,
  at: number,
  other: Partial<typeof corp> = {},
): Callback => {
  const keys = { ...corp, ...other };
  const { encrypted, query } = signed(
    xmlOf({ ToUserName: keys.corpId, CreateTime: Math.floor(at / 1000), ...fields }),
    at,
    keys,
  );
  return {
    query: `?${new URLSearchParams(query)}`,
    body: xmlOf({ ToUserName: keys.corpId, Encrypt: encrypted }),
  };
};

export const clickOf = (user: string, key: string, at: number, other: Partial<typeof corp> = {}): Callback =>
  callbackOf(
    {
      FromUserName: user,
      MsgType: 'event',
      Event: 'template_card_event',
      EventKey: key,
      AgentID: other.agentId ?? corp.agentId,
    },
    at,
    other,
  );

export const urlCheckOf = (echo: string, at: number): string => {
  const { encrypted, query } = signed(echo, at, corp);
  return `?${new URLSearchParams({ ...query, echostr: encrypted })}`;
};

/** One field of a direct reply. @throws if WeCom would not accept the reply. */
export const fieldOfReply = (body: string, name: string): string => {
  const field = (xml: string, tag: string): string =>
    new RegExp(`<${tag}>(?:<!\\[CDATA\\[)?(.*?)(?:\\]\\]>)?</${tag}>`, 's').exec(xml)?.[1] ?? '';
  const encrypted = field(body, 'Encrypt');
  if (
    getSignature(corp.token, field(body, 'TimeStamp'), field(body, 'Nonce'), encrypted) !==
    field(body, 'MsgSignature')
  )
    throw new Error(`The reply is not signed: ${body}`);
  const { message, id } = decrypt(corp.encodingAesKey, encrypted);
  if (id !== corp.corpId) throw new Error(`The reply is for ${id}`);
  return field(message, name);
};
