/** Builds a probe's request, with its secrets filled in. */

import type { SecretName } from '@perennial/domain/delivery/migration/plan/rules';
import { type HttpRequest, methodOf } from '@perennial/domain/prevention/probe/rules';
import { isSecretName } from '../ports.ts';
import { redactor } from '../upgrade/redact.ts';

export type PreparedRequest = {
  method: string;
  headers: Record<string, string>;
  body?: string | undefined;
  /** Replaces the request's secrets in a text. */
  mask: (text: string) => string;
};

const placeholder = /\$\{((?:secret|env):\w+)\}|^((?:secret|env):\w+)$/g;

const secretsIn = (text: string): SecretName[] =>
  [...text.matchAll(placeholder)].map(([, inner, whole = '']) => inner ?? whole).filter(isSecretName);

export const secretsOf = ({ headers = {}, body = '', basicAuth }: HttpRequest): SecretName[] =>
  [...Object.values(headers), body, basicAuth?.password ?? ''].flatMap(secretsIn);

const asIs = (text: string): string => text;
const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);
const inXml = (text: string): string => text.replace(/[<>&"']/g, (char) => `&#${char.charCodeAt(0)};`);

const escaperFor = (contentType: string): ((text: string) => string) => {
  if (/json/i.test(contentType)) return inJson;
  if (/xml/i.test(contentType)) return inXml;
  return /urlencoded/i.test(contentType) ? encodeURIComponent : asIs;
};

const contentTypeOf = (body: string): string => {
  if (/^\s*[{[]/.test(body)) return 'application/json';
  return /^\s*</.test(body) ? 'text/xml; charset=utf-8' : 'application/x-www-form-urlencoded';
};

export const prepareRequest = async (
  request: HttpRequest,
  resolve: ((name: SecretName) => Promise<string>) | undefined,
): Promise<PreparedRequest> => {
  const values = new Map<string, string>();
  for (const name of new Set(secretsOf(request))) {
    if (!resolve) throw new Error(`${name} is not available to this probe`);
    values.set(name, await resolve(name));
  }
  const fill = (text: string, escaped = asIs): string =>
    text.replace(placeholder, (whole, inner?: string) =>
      (inner ? escaped : asIs)(values.get(inner ?? whole) ?? ''),
    );
  const headers = Object.fromEntries(
    Object.entries(request.headers ?? {}).map(([name, value]) => [name.toLowerCase(), fill(value).trim()]),
  );
  if (request.basicAuth) {
    const { user, password } = request.basicAuth;
    headers.authorization = `Basic ${Buffer.from(`${user}:${fill(password)}`).toString('base64')}`;
  }
  let { body } = request;
  if (body !== undefined) {
    headers['content-type'] ??= contentTypeOf(fill(body));
    body = fill(body, escaperFor(headers['content-type']));
  }
  // A server may repeat a token without its scheme.
  const token = values.size > 0 ? headers.authorization?.split(' ').at(-1) : undefined;
  const secrets = [...values.values(), token ?? ''].flatMap((value) => [value, inJson(value), inXml(value)]);
  return { method: methodOf(request), headers, body, mask: redactor(secrets) };
};
