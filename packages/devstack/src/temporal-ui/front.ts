/**
 * Proxy in front of the UI of `temporal server start-dev`. It adds the codec settings that the command line lacks, and the
 * summaries that Temporal drops at continue-as-new, opens a workflow's link on its summary, and refuses changes unless
 * they are allowed.
 */

import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import { type SignIn, withSignIn } from './settings.ts';
import { withSummary } from './summary.ts';
import { summaryTab } from './summary-tab.ts';

/** Browsers give cookies to every port of a host; a sign-in to Perennial is none of Temporal's business. */
const ours = /^(__Secure-)?perennial\./;

export const foreignCookies = (header: string | undefined): string | undefined =>
  header
    ?.split('; ')
    .filter((cookie) => !ours.test(cookie))
    .join('; ') || undefined;

/** The UI puts a workflow's details into a URL to render them, at nine bytes per Chinese character. */
const maxHeaderSize = 256 * 1_024;

type Front = { behind: number; signIn: SignIn; isWritable?: boolean };
type Rewrite = (text: string) => string | Promise<string>;

/** The UI's page allows its start script by a hash, with which Chromium 158 refuses the modules that the script imports. */
const allowOwnModules = (page: string): string =>
  page.replace(`content="script-src 'strict-dynamic' `, `content="script-src 'self' `);

const rewriteOf = (
  { method, url = '', headers }: IncomingMessage,
  { behind, signIn, isWritable }: Front,
): Rewrite | undefined => {
  if (method !== 'GET') return undefined;
  if (headers.accept?.startsWith('text/html') && !url.startsWith('/api/')) return allowOwnModules;
  const [path = ''] = url.split('?');
  if (path === '/api/v1/settings') return (text) => withSignIn(text, signIn, isWritable);
  if (!/^\/api\/v1\/namespaces\/[^/]+\/workflows\/[^/]+$/.test(path)) return undefined;
  return (text) =>
    withSummary(text, async (runId) => {
      const query = new URLSearchParams({ 'execution.runId': runId });
      const response = await fetch(`http://127.0.0.1:${behind}${path}?${query}`);
      return response.ok ? response.text() : undefined;
    });
};

const textOf = async (answer: IncomingMessage): Promise<string> => {
  const chunks: Buffer[] = [];
  for await (const chunk of answer) chunks.push(chunk);
  return Buffer.concat(chunks).toString('utf8');
};

const passRewritten = async (
  answer: IncomingMessage,
  res: ServerResponse,
  rewrite: Rewrite,
): Promise<void> => {
  const text = await rewrite(await textOf(answer));
  const { 'content-length': _length, 'transfer-encoding': _chunked, ...headers } = answer.headers;
  res.writeHead(200, { ...headers, 'content-length': Buffer.byteLength(text) }).end(text);
};

const away = (res: ServerResponse): void => {
  if (res.headersSent) res.destroy();
  else res.writeHead(502, { 'content-type': 'text/plain; charset=utf-8' }).end('Temporal is not ready yet\n');
};

/** A query changes nothing. The UI sends one to show a workflow's current details. */
const isRead = ({ method = '', url = '' }: IncomingMessage): boolean =>
  ['GET', 'HEAD', 'OPTIONS'].includes(method) ||
  (method === 'POST' && /^\/api\/v1\/namespaces\/[\w.-]+\/workflows\/[^/?]+\/query\/\w+(\?|$)/.test(url));

const refuseChange = (res: ServerResponse): void => {
  const message =
    'Temporal UI is read-only. Use the console, or start Perennial with PERENNIAL_TEMPORAL_UI_WRITE=on.';
  res.writeHead(403, { 'content-type': 'application/json' }).end(JSON.stringify({ message }));
};

const forward = (req: IncomingMessage, res: ServerResponse, front: Front): void => {
  const rewrite = rewriteOf(req, front);
  const { cookie, 'accept-encoding': encoding, ...headers } = req.headers;
  const kept = foreignCookies(cookie);
  const asked = request({
    host: '127.0.0.1',
    port: front.behind,
    method: req.method,
    path: req.url,
    headers: {
      ...headers,
      ...(kept === undefined ? {} : { cookie: kept }),
      ...(encoding === undefined || rewrite ? {} : { 'accept-encoding': encoding }),
    },
  });
  asked.once('response', (answer) => {
    if (rewrite && answer.statusCode === 200) {
      passRewritten(answer, res, rewrite).catch(() => away(res));
      return;
    }
    res.writeHead(answer.statusCode ?? 502, answer.headers);
    answer.pipe(res);
    answer.once('error', () => res.destroy());
  });
  asked.once('error', () => away(res));
  res.once('close', () => asked.destroy());
  req.pipe(asked);
};

/** `behind`: port of the UI itself, on loopback. */
export const temporalUiFront = (front: Front): Server =>
  createServer({ maxHeaderSize }, (req, res) => {
    if (!front.isWritable && !isRead(req)) return refuseChange(res);
    summaryTab(req, front.behind).then(
      (location) => (location ? void res.writeHead(302, { location }).end() : forward(req, res, front)),
      () => away(res),
    );
  });
