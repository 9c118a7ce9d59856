/** Sends a person's requests. Every response is checked for server errors, and for text that is not theirs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync, strFromU8, unzipSync } from 'fflate';
import { checkReaders } from '../checks/readers.ts';
import { type Json, textAt } from '../json.ts';
import type { Person, World } from './model.ts';

export type Reply = {
  status: number;
  ok: boolean;
  /** The error code of a problem document. */
  code: string | undefined;
  /** Of an archive, such as a workbook or an audit bundle: the text of all its parts. */
  text: string;
  json: Json | undefined;
  headers: Headers;
};

export type Request = {
  method?: string;
  json?: Json | undefined;
  body?: string | FormData | URLSearchParams;
  headers?: Record<string, string>;
};

/** A restarted worker may be unavailable for this long. */
const outageMs = 120_000;

const serviceOf = ({ urls }: World, path: string): string => {
  if (/^\/(exports|trpc)\//.test(path)) return urls.reporting;
  return /^\/v1\/(deliveries|dead-letters)/.test(path) ? urls.notification : urls.intake;
};

const partsOf = (bytes: Uint8Array): Uint8Array[] => {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return [gunzipSync(bytes)];
  return strFromU8(bytes.subarray(0, 4)) === 'PK\x03\x04' ? Object.values(unzipSync(bytes)) : [bytes];
};

const readReply = async (response: Response): Promise<Reply> => {
  const { status, ok, headers } = response;
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = partsOf(bytes)
    .map((part) => strFromU8(part))
    .join('\n');
  const json = /\bjson\b/.test(headers.get('Content-Type') ?? '') ? (JSON.parse(text) as Json) : undefined;
  return { status, ok, code: ok ? undefined : textAt(json, 'code'), text, json, headers };
};

/** A path without its record numbers, secrets and query, which names the route in a fault. */
export const routeOf = (target: string): string =>
  new URL(target, 'http://any').pathname
    .replace(/^(\/hooks\/[\w-]+).*/, '$1')
    .replaceAll(/(?<=.)\/[^/]*\d[^/]*/g, '/…');

const credentialsOf = ({ urls }: World, { token, sites }: Person): Record<string, string> => {
  if (sites) return { Origin: urls.intake, ...(token && { Cookie: token }) };
  return token ? { Authorization: `Bearer ${token}` } : {};
};

/** The customer whom a path or its query names, directly or by a contract. A contract's id begins with its customer's. */
const filterIn = ({ vendor }: Person, target: string): string | undefined => {
  const named = /(?:^\/v1\/customers\/|\b(?:customer|contract)(?:=|":"))([\w-]+)/.exec(
    decodeURIComponent(target),
  );
  return vendor.customers.find(({ id }) => `${named?.[1]}-`.startsWith(`${id}-`))?.id;
};

/** `target` is a path of the API, or a link from a mail, which is opened without a session. A 503 is retried. */
export const send = async (
  world: World,
  person: Person,
  target: string,
  request: Request = {},
): Promise<Reply> => {
  const { method = 'GET', json, body = json === undefined ? undefined : JSON.stringify(json) } = request;
  const isLink = !target.startsWith('/');
  const headers = {
    'X-Forwarded-For': person.ip,
    ...(!isLink && credentialsOf(world, person)),
    ...(json !== undefined && { 'Content-Type': 'application/json' }),
    ...request.headers,
  };
  const url = isLink ? target : serviceOf(world, target) + target;
  const attempt = async (): Promise<Reply> =>
    readReply(await fetch(url, { method, headers, body: body ?? null, redirect: 'manual' }));
  const until = Date.now() + outageMs;
  let reply = await attempt();
  while (reply.status === 503 && Date.now() < until) reply = await sleep(500).then(attempt);

  const where = `${method} ${routeOf(target)}`;
  if (reply.status >= 500)
    world.report({
      rule: 'integrity',
      what: `${where} returns ${reply.status}`,
      detail: `${target}: ${reply.text}`,
    });
  if (reply.status === 401 && !isLink) person.token = undefined;
  const filter = method === 'GET' ? filterIn(person, target) : undefined;
  checkReaders(world, person, { where, source: target, text: reply.text, filter });
  return reply;
};

/** For a request that must succeed. The caller states the type of the response. */
export const call = async <Result = Json>(
  world: World,
  person: Person,
  path: string,
  request: Request = {},
): Promise<Result> => {
  const { ok, status, text, json } = await send(world, person, path, request);
  if (!ok)
    throw new Error(`${request.method ?? 'GET'} ${path} failed for ${person.email} with ${status}: ${text}`);
  return json as Result;
};

export const post = <Result = Json>(
  world: World,
  person: Person,
  path: string,
  json: Json,
): Promise<Result> => call<Result>(world, person, path, { method: 'POST', json });

/** All pages of a list. */
export const listAll = async <Item>(world: World, person: Person, path: string): Promise<Item[]> => {
  const first = `${path}${path.includes('?') ? '&' : '?'}limit=200`;
  const items: Item[] = [];
  for (let next: string | undefined = first; next;) {
    const page: { items: Item[]; nextCursor?: string } = await call(world, person, next);
    items.push(...page.items);
    next = page.nextCursor && `${first}&cursor=${encodeURIComponent(page.nextCursor)}`;
  }
  return items;
};
