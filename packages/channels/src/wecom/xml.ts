/** The XML of callbacks and of their direct replies. */
import { randomBytes } from 'node:crypto';
import { Parser } from 'htmlparser2';
import { type CallbackKeys, encrypt, signatureOf } from './crypto.ts';

/** The root's children. Every value stays a string: a MsgId does not fit a number. Declared entities are not expanded. */
export const readXml = (xml: string): ReadonlyMap<string, string> => {
  const fields = new Map<string, string>();
  const path: string[] = [];
  const ontext = (text: string): void => {
    const [, name, deeper] = path;
    if (name !== undefined && deeper === undefined) fields.set(name, (fields.get(name) ?? '') + text);
  };
  new Parser(
    { onopentagname: (name) => path.push(name), onclosetag: () => path.pop(), ontext },
    { xmlMode: true },
  ).end(xml);
  return fields;
};

export type XmlFields = { [name: string]: string | number | XmlFields };

const contentOf = (value: XmlFields[string]): string => {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return `<![CDATA[${value.replaceAll(']]>', ']]]]><![CDATA[>')}]]>`;
  return Object.entries(value)
    .map(([name, inner]) => `<${name}>${contentOf(inner)}</${name}>`)
    .join('');
};

export const writeXml = (fields: XmlFields): string => contentOf({ xml: fields });

/** The encrypted body that answers a member's callback. */
export const replyXml = (keys: CallbackKeys, user: string, reply: XmlFields, now: number): string => {
  const TimeStamp = Math.floor(now / 1000);
  const Nonce = randomBytes(8).toString('hex');
  const Encrypt = encrypt(
    keys,
    writeXml({ ToUserName: user, FromUserName: keys.corpId, CreateTime: TimeStamp, ...reply }),
  );
  return writeXml({
    Encrypt,
    MsgSignature: signatureOf(keys.token, String(TimeStamp), Nonce, Encrypt),
    TimeStamp,
    Nonce,
  });
};
