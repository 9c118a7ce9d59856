/** Aliyun's request signature V3 (ACS3-HMAC-SHA256), for RPC calls: a POST with its parameters in the query and no body. */
import { createHmac } from 'node:crypto';
import { textHash } from '@perennial/domain/platform/hash/text';

export type AccessKey = { accessKeyId: string; accessKeySecret: string };
export type RpcCall = {
  action: string;
  version: string;
  parameters: Record<string, string>;
  at: number;
  nonce: string;
};

/** RFC 3986, which also encodes the five characters that `encodeURIComponent` leaves. */
const encode = (text: string): string =>
  encodeURIComponent(text.toWellFormed()).replace(
    /[!'()*]/g,
    (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`,
  );

export const signRpc = (
  endpoint: string,
  { accessKeyId, accessKeySecret }: AccessKey,
  { action, version, parameters, at, nonce }: RpcCall,
): { url: URL; headers: Record<string, string> } => {
  const url = new URL(endpoint);
  const query = Object.entries(parameters)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${encode(name)}=${encode(value)}`)
    .join('&');
  url.search = query;
  // In alphabetical order, as they are signed.
  const headers = {
    'x-acs-action': action,
    'x-acs-content-sha256': textHash(''),
    'x-acs-date': new Date(at).toISOString().replace(/\.\d+Z$/, 'Z'),
    'x-acs-signature-nonce': nonce,
    'x-acs-version': version,
  };
  const signed = Object.entries({ host: url.host, ...headers });
  const names = signed.map(([name]) => name).join(';');
  const lines = signed.map(([name, value]) => `${name}:${value}\n`).join('');
  const canonical = ['POST', url.pathname, query, lines, names, textHash('')].join('\n');
  const signature = createHmac('sha256', accessKeySecret)
    .update(`ACS3-HMAC-SHA256\n${textHash(canonical)}`)
    .digest('hex');
  const authorization = `ACS3-HMAC-SHA256 Credential=${accessKeyId},SignedHeaders=${names},Signature=${signature}`;
  return { url, headers: { ...headers, authorization } };
};
