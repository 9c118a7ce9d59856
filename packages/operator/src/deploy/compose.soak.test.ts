/** Docker Compose renders the file without an engine. Caddy runs the real Caddyfile in front of stand-ins. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ensureProgram } from '@perennial/devstack/programs';
import { expect, onTestFinished, test } from 'vitest';
import { planServe } from '../run/plan.ts';
import { processNames } from '../run/processes.ts';
import { composeCopy, filledIn, readDeployFile } from './testing/files.ts';
import { unusedPorts } from './testing/ports.ts';

test('Compose gives every process valid settings, and the console no key', async () => {
  const { folder, configure } = composeCopy();
  const compose = await ensureProgram('compose');
  const render = (env: Record<string, string>) =>
    execFileSync(compose, ['config', '--format', 'json'], { cwd: folder, env, stdio: 'pipe' }).toString();
  expect(() => render({})).toThrow('run ./configure.sh');
  configure('desk.example.com', 'internal');
  expect(() => render({})).toThrow('set SMTP_URL in .env');

  const { services } = JSON.parse(
    render({ SMTP_URL: filledIn.SMTP_URL, MAIL_FROM: filledIn.MAIL_FROM, IMAGE_REGISTRY: 'mirror.example' }),
  );
  for (const name of processNames) expect(planServe(name, services[name].environment).faults).toEqual([]);
  for (const name of Object.keys(services))
    expect(services[name]).toMatchObject({
      image: expect.stringMatching(/^(mirror\.example\/|perennial:)/),
      ulimits: { nofile: 64_000 },
    });
  expect(services.console.environment).not.toHaveProperty('PERENNIAL_MASTER_KEY');
});

const standIn = async (listener: RequestListener): Promise<string> => {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
};

// As behind a published port, the IP address is not the one that Caddy listens on. It appears only in the Host header.
test.each(['localhost', '192.0.2.10'])(
  'the proxy at %s admits only staff to Temporal UI, for reading, and hides /metrics',
  async (domain) => {
    const { folder } = composeCopy();
    const [https = 0, ui = 0] = await unusedPorts(2);
    const statusOf = ({ url, headers: { cookie } }: IncomingMessage): number => {
      if (url !== '/codec/access') return 200;
      if (!cookie) return 401;
      return cookie.includes('staff') ? 204 : 403;
    };
    const local = `admin off\ndefault_bind 127.0.0.1\nhttps_port ${https}\nauto_https disable_redirects`;
    writeFileSync(join(folder, 'Caddyfile'), readDeployFile('compose/Caddyfile').replace('admin off', local));
    const env = {
      HOME: folder,
      PERENNIAL_DOMAIN: domain,
      PERENNIAL_TLS: 'internal',
      TEMPORAL_UI_PORT: `${ui}`,
      CONSOLE_UPSTREAM: await standIn((req, res) => res.writeHead(statusOf(req)).end()),
      TEMPORAL_UI_UPSTREAM: await standIn((req, res) => res.end(`cookies: ${req.headers.cookie}`)),
    };
    const caddy = spawn(await ensureProgram('caddy'), ['run'], { cwd: folder, env, stdio: 'ignore' });
    onTestFinished(async () => void (caddy.kill('SIGKILL') && (await once(caddy, 'exit'))));
    const send = async (port: number, method: string, path: string, session?: string) => {
      const cookies = session ? { cookie: `__Secure-perennial.session_token=${session}; _csrf=1` } : {};
      const headers = { ...cookies, host: `${domain}:${port}` };
      const target = { host: 'localhost', family: 4, port, rejectUnauthorized: false };
      const [response] = await once(request({ ...target, method, path, headers }).end(), 'response');
      return { status: response.statusCode, location: response.headers.location, body: await text(response) };
    };
    await expect.poll(() => send(https, 'GET', '/')).toMatchObject({ status: 200 });

    const run = '/api/v1/namespaces/perennial/workflows/ticket%2Fquery%2FT-1';
    expect((await send(https, 'GET', '/metrics')).status).toBe(404);
    expect(await send(ui, 'GET', `${run}?a=1`, 'staff')).toMatchObject({ body: 'cookies: _csrf=1' });
    expect((await send(ui, 'GET', run, 'customer')).status).toBe(403);
    expect((await send(ui, 'POST', `${run}/query/__temporal_workflow_metadata`, 'staff')).status).toBe(200);
    for (const action of ['terminate', 'cancel', 'reset', 'signal/approve'])
      expect((await send(ui, 'POST', `${run}/${action}`, 'staff')).status).toBe(405);

    const signIn = new URL((await send(ui, 'GET', `${run}?a=1&b=2`)).location);
    expect(signIn.pathname).toBe('/sign-in');
    const back = await send(https, 'GET', signIn.searchParams.get('next') ?? '');
    expect(back.location).toBe(`https://${domain}:${ui}${run}?a=1&b=2`);
  },
);
