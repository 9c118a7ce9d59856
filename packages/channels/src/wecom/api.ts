/** WeCom's server API. Every function throws DeliveryFailed, whose message holds no secret. */
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { guardedFetch } from '../guarded-fetch.ts';
import { accountFailure, jsonOf, request, urlAt } from '../provider.ts';
import { WecomFailed } from './errors.ts';

export type WecomAccount = { settings: { apiUrl: string; corpId: string }; credentials: { secret: string } };

type Call = { query?: Record<string, string>; body?: object };

export type WecomApi = ReturnType<typeof wecomApi>;

const status = z.looseObject({ errcode: z.int().default(0), errmsg: z.string().default('') });
const tokenSchema = z.object({ access_token: z.string().min(1), expires_in: z.number() });

/** The token is invalid or has expired. WeCom may withdraw one early. */
const staleToken = new Set([40014, 42001]);
const renewBeforeMs = 300_000;

/** WeCom's own limit for a file is 20 MB. */
const maxMediaBytes = 25 * 2 ** 20;

const read = async <T>(response: Response, schema: z.ZodType<T>): Promise<T> => {
  const head = status.safeParse(await jsonOf(response));
  if (head.success && head.data.errcode !== 0) throw new WecomFailed(head.data.errcode, head.data.errmsg);
  const body = schema.safeParse(head.data);
  if (response.ok && head.success && body.success) return body.data;
  throw accountFailure(msg('sender.response', { status: response.status }), true);
};

/** Keeps one access token for each app. `allow` is as for webhooks. */
export const wecomApi = (allow: readonly string[] = [], now: () => number = Date.now) => {
  const fetch = guardedFetch({ allow, mostBytes: 2 ** 22 });
  const fetchMedia = guardedFetch({ allow, mostBytes: maxMediaBytes, timeoutMs: 30_000 });
  const tokens = new Map<string, Promise<{ token: string; renewAt: number }>>();

  /** Without an access token, as a group robot is called. */
  const plain = async <T>(
    apiUrl: string,
    path: string,
    { query, body }: Call,
    schema: z.ZodType<T>,
  ): Promise<T> => {
    const post = body && {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    return read(await request(fetch, urlAt(apiUrl, `/cgi-bin/${path}`, query), post), schema);
  };

  const withToken = async <T>(
    account: WecomAccount,
    use: (token: string) => Promise<T>,
    mayRetry = true,
  ): Promise<T> => {
    const { apiUrl, corpId: corpid } = account.settings;
    const query = { corpid, corpsecret: account.credentials.secret };
    const key = JSON.stringify([apiUrl, query]);
    // The promise is cached, so that concurrent calls share one request: WeCom throttles this endpoint.
    const cached =
      tokens.get(key) ??
      plain(apiUrl, 'gettoken', { query }, tokenSchema).then((got) => ({
        token: got.access_token,
        renewAt: now() + got.expires_in * 1000 - renewBeforeMs,
      }));
    tokens.set(key, cached);
    const forget = () => tokens.get(key) === cached && tokens.delete(key);
    const { token, renewAt } = await cached.catch((e: unknown) => {
      forget();
      throw e;
    });
    if (now() >= renewAt) forget();
    try {
      return await use(token);
    } catch (e) {
      if (!(e instanceof WecomFailed && staleToken.has(e.errcode) && mayRetry)) throw e;
      forget();
      return withToken(account, use, false);
    }
  };

  return {
    plain,
    call: <T>(account: WecomAccount, path: string, { query, body }: Call, schema: z.ZodType<T>): Promise<T> =>
      withToken(account, (access_token) =>
        plain(
          account.settings.apiUrl,
          path,
          { query: { ...query, access_token }, ...(body && { body }) },
          schema,
        ),
      ),
    media: (
      account: WecomAccount,
      media_id: string,
    ): Promise<{ bytes: Uint8Array; name: string | undefined }> =>
      withToken(account, async (access_token) => {
        const url = urlAt(account.settings.apiUrl, '/cgi-bin/media/get', { access_token, media_id });
        const response = await request(fetchMedia, url);
        const disposition = response.headers.get('content-disposition');
        // An error comes as JSON with status 200. A file, even a JSON file, has a disposition.
        if (!response.ok || disposition === null) return read(response, z.never());
        return { bytes: new Uint8Array(await response.arrayBuffer()), name: fileNameIn(disposition) };
      }),
  };
};

/** Headers are decoded as Latin-1, but a name is UTF-8, either raw or percent-encoded. */
const fileNameIn = (disposition: string): string | undefined => {
  const name = (/filename\*=utf-8''([^;]+)/i.exec(disposition) ??
    /filename="?([^";]+)/i.exec(disposition))?.[1];
  const bytes = name?.replace(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return bytes && Buffer.from(bytes, 'latin1').toString();
};
