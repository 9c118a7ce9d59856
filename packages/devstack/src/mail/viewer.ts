/** A small mail program over the folder of received mails. Loopback only; HTML is shown in a sandbox. */
import { readdir, readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { ParsedMail, SimpleParserOptions } from 'mailparser';
import { readGateway, submit } from './gateway.ts';
import { listPage, type MailLine, mailPage, sentPage, writePage } from './pages.ts';

const nameOf = /^\d{8}T\d{9}Z-[0-9a-f]{8}\.eml$/;
const newest = 200;

/** The parser is loaded on first use, because it is larger than the rest of the viewer. */
const parseMail = async (raw: Buffer, options?: SimpleParserOptions): Promise<ParsedMail> =>
  (await import('mailparser')).simpleParser(raw, options);

const lineOf = async (folder: string, name: string): Promise<MailLine> => {
  const mail = await parseMail(await readFile(join(folder, name)), { skipHtmlToText: true });
  const to = [mail.to ?? []].flat().map((a) => a.text);
  return {
    name,
    at: `${name.slice(0, 4)}-${name.slice(4, 6)}-${name.slice(6, 8)} ${name.slice(9, 11)}:${name.slice(11, 13)}:${name.slice(13, 15)}Z`,
    from: mail.from?.text ?? '',
    to: to.join(', '),
    subject: mail.subject ?? '',
  };
};

const list = async (folder: string, seen: Map<string, MailLine>): Promise<MailLine[]> => {
  const names = (await readdir(folder))
    .filter((n) => nameOf.test(n))
    .sort()
    .reverse()
    .slice(0, newest);
  const lines: MailLine[] = [];
  for (const name of names) {
    const line = seen.get(name) ?? (await lineOf(folder, name));
    seen.set(name, line);
    lines.push(line);
  }
  return lines;
};

const send = (res: ServerResponse, status: number, type: string, body: string | Buffer, more = {}) =>
  res
    .writeHead(status, {
      'content-type': `${type}; charset=utf-8`,
      'x-content-type-options': 'nosniff',
      ...more,
    })
    .end(body);

/** The viewer holds an API key, so no other site may make the browser post to it. */
const isOwnPage = ({ headers: { host = '', origin } }: IncomingMessage): boolean =>
  /^(localhost|127\.0\.0\.1):\d+$/.test(host) && (origin === undefined || origin === `http://${host}`);

export const mailViewer = (folder: string, urls: { intake: string; console: string }): Server => {
  const seen = new Map<string, MailLine>();
  const gateway = () => readGateway(dirname(folder));
  const post = async (req: IncomingMessage, res: ServerResponse) => {
    if (!isOwnPage(req)) return send(res, 403, 'text/plain', 'send mail from the viewer itself\n');
    const headers = { 'content-type': req.headers['content-type'] ?? '' };
    const result = await submit(
      await new Response(await buffer(req), { headers }).formData(),
      urls.intake,
      gateway(),
    );
    return send(res, result.outcome ? 200 : 422, 'text/html', sentPage(result, urls.console));
  };
  const show = async (kind: string, name: string, search: string, res: ServerResponse) => {
    const raw = await readFile(join(folder, name));
    if (kind === 'raw') return send(res, 200, 'text/plain', raw);
    const mail = await parseMail(raw);
    if (kind !== 'file')
      return send(res, 200, 'text/html', kind === 'm' ? mailPage(name, mail) : writePage(gateway(), mail));
    const file = mail.attachments[Number(search.slice(1))];
    if (!file) return send(res, 404, 'text/plain', 'no such attachment\n');
    const disposition = `attachment; filename*=UTF-8''${encodeURIComponent(file.filename ?? 'attachment')}`;
    return send(res, 200, 'application/octet-stream', file.content, { 'content-disposition': disposition });
  };
  const answer = async (req: IncomingMessage, res: ServerResponse) => {
    const { pathname: path, search } = new URL(req.url ?? '/', 'http://localhost');
    const [, kind = '', name = ''] = /^\/(m|raw|reply|file)\/([^/]+)$/.exec(path) ?? [];
    if (path === '/healthz' || path === '/readyz') return send(res, 200, 'text/plain', 'ok\n');
    if (path === '/') return send(res, 200, 'text/html', listPage(await list(folder, seen)));
    if (path === '/mails.json')
      return send(res, 200, 'application/json', JSON.stringify(await list(folder, seen)));
    if (path === '/new') return send(res, 200, 'text/html', writePage(gateway()));
    if (path === '/send' && req.method === 'POST') return post(req, res);
    if (nameOf.test(name) && (await readdir(folder)).includes(name)) return show(kind, name, search, res);
    return send(res, 404, 'text/plain', 'no such mail\n');
  };
  return createServer((req, res) => {
    answer(req, res).catch((error: unknown) =>
      send(res, 500, 'text/plain', `the request failed: ${error}\n`),
    );
  });
};
