/** What a vendor does with the package, in empty folders outside the checkout and with an empty download cache. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { nextCode } from '@perennial/devstack/demo/login';
import { rootOf } from '@perennial/devstack/here';
import { isFree, randomBase } from '@perennial/devstack/ports';
import { readReady } from '@perennial/devstack/ready';
import { lastQuarter } from '@perennial/domain/contracts/attainment/period';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { installInto, pack, runAsUser, userEnv } from '@perennial/testkit/installed';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';

type Env = Record<string, string>;

const timeout = 900_000;
const home = mkdtempSync(join(tmpdir(), 'perennial-package-'));
const own = {
  XDG_CACHE_HOME: join(home, 'cache'),
  XDG_STATE_HOME: join(home, 'state'),
  XDG_CONFIG_HOME: join(home, 'config'),
};
let tarball: string;
let bin: string;

beforeAll(async () => {
  tarball = await pack(home);
  bin = await installInto(join(home, 'project'), tarball, '--ignore-scripts');
}, timeout);
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** A terminal in a new folder. Words of a command line are separated by spaces. */
const aTerminal = (name: string, env: Env = {}, program = bin) => {
  const cwd = join(home, name);
  mkdirSync(cwd);
  const perennial = (line: string, more: Env = {}) =>
    runAsUser(cwd, [program, ...line.split(' ')], { ...own, ...env, ...more });
  return { cwd, perennial };
};

const aMailServer = async () => {
  const server = await smtpFarSide();
  onTestFinished(() => server.close());
  return { server, SMTP_URL: `smtp://127.0.0.1:${server.port}` };
};

const textOf = async (url: string): Promise<string> => {
  const response = await fetch(url);
  expect(response.status, url).toBe(200);
  return response.text();
};

/** The page and the first script that it loads. */
const expectPage = async (url: string): Promise<void> => {
  const [, script = ''] = /<script[^>]* src="([^"]+)"/.exec(await textOf(url)) ?? [];
  expect(script, url).not.toBe('');
  expect(await textOf(new URL(script, url).href)).toMatch(/import|function|=>/);
};

/** `init`, `customer add` and `ticket open`; the requester's mail shows that the workflow ran. */
const firstTicket = async (
  { perennial }: ReturnType<typeof aTerminal>,
  { server }: Awaited<ReturnType<typeof aMailServer>>,
): Promise<void> => {
  const { invitation, key } = JSON.parse(
    await perennial(
      'init --vendor huaxin --name 华信 --admin-name 张敏 --admin-email min@huaxin.example --json',
    ),
  );
  await expectPage(invitation);
  await perennial('customer add --id kangda --name 康达 --site suzhou', { PERENNIAL_KEY: key });
  await perennial(
    'ticket open --site suzhou --module inventory --impact module --urgency high --title 无法出库 --description 报错 --requester 王芳 --email fang@kangda.example',
    { PERENNIAL_KEY: key },
  );
  await vi.waitFor(
    async () =>
      expect((await server.taken()).flatMap(({ recipients }) => recipients)).toContain('fang@kangda.example'),
    60_000,
  );
  expect(JSON.parse(await perennial('doctor --json'))).toMatchObject({ ok: true });
};

const goLive = async (name: string, program: string): Promise<void> => {
  const mail = await aMailServer();
  const terminal = aTerminal(name, {}, program);
  const { cwd, perennial } = terminal;
  const up = `up --detach --port-base ${await randomBase()}`;
  onTestFinished(async () => void (await perennial('down')));
  await perennial(`${up} --no-demo`, { SMTP_URL: mail.SMTP_URL });
  await firstTicket(terminal, mail);
  await expectPage(readReady(join(cwd, '.devstack'))?.console ?? '');
  await perennial('backup desk.backup');
  expect(await perennial('down')).toContain('stopped');
  await perennial('restore desk.backup');

  await perennial(up);
  expect(readReady(join(cwd, '.devstack'))).not.toHaveProperty('keys');
  await perennial('reconcile');
};

test(
  'from the tarball: up, init, customer add, ticket open, backup, restore; a later start adds no demo',
  { timeout },
  () => goLive('tarball', bin),
);

test('the same from a git URL of the last commit', { timeout }, async () =>
  goLive('git', await installInto(join(home, 'git-project'), `git+file://${rootOf()}`)),
);

test('serve, against a separately started MongoDB and Temporal', { timeout }, async () => {
  const servers = await startStack();
  onTestFinished(servers.stop);
  const mail = await aMailServer();
  const base = await randomBase();
  const env = {
    MONGODB_URI: servers.ready.mongodb.replace('/perennial', '/served'),
    TEMPORAL_ADDRESS: servers.ready.temporal.replace('localhost', '127.0.0.1'),
    TEMPORAL_NAMESPACE: 'served',
    PERENNIAL_MASTER_KEY: randomBytes(32).toString('base64'),
    AUTH_SECRET: randomBytes(32).toString('base64'),
    SMTP_URL: mail.SMTP_URL,
    PORT: `${base}`,
    INTAKE_URL: `http://localhost:${base + 100}`,
    PERENNIAL_INTAKE: `http://localhost:${base + 100}`,
  };
  const terminal = aTerminal('serve', env);
  const serve = async (which: string, ready: string) => {
    const child = spawn(bin, ['serve', which], { cwd: terminal.cwd, env: { ...userEnv(), ...own, ...env } });
    onTestFinished(() => void child.kill());
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        output += chunk;
      });
    await vi.waitFor(() => expect(output).toContain(ready), 120_000);
    return async () => {
      child.kill('SIGTERM');
      expect(await once(child, 'exit'), output).toEqual([0, null]);
      expect(await isFree(base)).toBe(true);
    };
  };

  await expect(terminal.perennial('serve all')).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('perennial setup'),
  });
  expect(await terminal.perennial('setup')).toContain('namespace served: created');
  const stopAll = await serve('all', 'Perennial is up');
  await firstTicket(terminal, mail);
  const anchors = () => readdirSync(own.XDG_STATE_HOME, { recursive: true }).join();
  await vi.waitFor(() => expect(anchors()).toContain('huaxin.checkpoint'), 60_000);
  await stopAll();
  await (await serve('reporting', 'listening'))();
  expect(readdirSync(terminal.cwd)).toEqual([]);
});

test('installed globally: the demo, a PDF, the audit verifier and the site agent', { timeout }, async () => {
  const prefix = join(home, 'global');
  await runAsUser(home, ['npm', 'install', '--global', '--prefix', prefix, tarball]);
  const { cwd, perennial } = aTerminal('demo', { PERENNIAL_DATA: 'data' }, join(prefix, 'bin', 'perennial'));
  onTestFinished(async () => void (await perennial('down')));
  await perennial(`up --detach --port-base ${await randomBase()}`);

  const [contract] = JSON.parse(await perennial('contract list --as lead --json')).items;
  const period = lastQuarter(Date.now(), 'Asia/Shanghai');
  await perennial(`report quarterly --as lead --contract ${contract.id} --period ${period} --out report.pdf`);
  expect(readFileSync(join(cwd, 'report.pdf'), 'latin1')).toMatch(/^%PDF.*NotoSansSC/s);

  const administrator = readReady(join(cwd, 'data'))?.people?.administrator;
  if (!administrator) throw new Error('the demo has no administrator');
  await perennial(`login --email ${administrator.email} --totp ${await nextCode(administrator)}`, {
    PERENNIAL_PASSWORD: administrator.password,
  });
  await perennial(`audit export --period ${new Date().getUTCFullYear()} --out audit`);
  expect(await runAsUser(join(cwd, 'audit'), ['python3', 'verify.py', '.'])).toContain('verified');
  expect(await perennial('audit verify --bundle audit')).toContain('Verified');

  await expect(runAsUser(cwd, [join(prefix, 'bin', 'perennial-site-agent')], own)).rejects.toThrow(
    'usage: perennial-site-agent',
  );
  const installed = join(prefix, 'lib', 'node_modules', 'perennial');
  expect(existsSync(join(installed, '.env.example'))).toBe(true);
  expect(existsSync(join(installed, 'dist', '.devstack'))).toBe(false);
});

test('the commands and settings of the systemd units, as plain processes', { timeout }, async () => {
  const [root, base] = [join(home, 'server'), await randomBase()];
  const servers = await startStack();
  onTestFinished(servers.stop);
  const mail = await aMailServer();
  // The files' absolute paths and fixed ports are moved, so that the test needs no root.
  const read = (name: string) =>
    readFileSync(join(rootOf(), 'deploy/systemd', name), 'utf8')
      .replace(/\/(opt|var\/\w+)\/perennial/g, `${root}$&`)
      .replace(/:4(\d00)/g, (_, offset) => `:${base + Number(offset)}`)
      .replaceAll('https://desk.example.com', `http://localhost:${base}`);
  const valuesOf = (unit: string, key: string) =>
    [...read(unit).matchAll(new RegExp(`^${key}=(.*)`, 'gm'))].map(([, value]) => value);
  const secret = () => randomBytes(32).toString('base64');
  const filledIn = {
    ...parseEnv(read('perennial.env')),
    MONGODB_URI: servers.ready.mongodb.replace('/perennial', '/units'),
    TEMPORAL_ADDRESS: servers.ready.temporal.replace('localhost', '127.0.0.1'),
    SMTP_URL: mail.SMTP_URL,
    MAIL_FROM: 'desk@huaxin.example',
    PERENNIAL_MASTER_KEY: secret(),
    AUTH_SECRET: secret(),
    PROXY_SECRET: secret(),
  };
  const launch = (unit: string, instance = '', overrides: Env = {}) => {
    const env = { ...parseEnv(valuesOf(unit, 'Environment').join(' ').replaceAll(' ', '\n')), ...filledIn };
    const script = valuesOf(unit, 'ExecStart').join(' && ').replace('%i', instance);
    const [cwd] = valuesOf(unit, 'WorkingDirectory');
    const child = spawn('sh', ['-c', instance ? `exec ${script}` : script], {
      cwd,
      env: { ...env, ...overrides },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    onTestFinished(() => void child.kill());
    return child;
  };
  const prefix = join(root, 'opt/perennial');
  await runAsUser(rootOf(), ['deploy/image/install.sh', tarball, prefix], {
    PATH: `${dirname(process.execPath)}:${userEnv().PATH}`,
  });
  const installed = join(prefix, 'lib/node_modules/perennial');
  const jsonAt = (path: string) => JSON.parse(readFileSync(join(installed, path), 'utf8'));
  const { components } = jsonAt('dist/sbom.cdx.json');
  for (const folder of Object.keys(jsonAt('node_modules/.package-lock.json').packages)) {
    const { name, version } = jsonAt(`${folder}/package.json`);
    expect(components).toContainEqual(expect.objectContaining({ name, version }));
  }
  symlinkSync(process.execPath, join(prefix, 'bin/node'));
  for (const folder of ['lib', 'backups'])
    mkdirSync(join(root, 'var', folder, 'perennial'), { recursive: true });

  const units = readdirSync(join(rootOf(), 'deploy/systemd')).filter((name) =>
    /^perennial(?!-site).*\.(service|target|timer)$/.test(name),
  );
  const verify = (edit = (text: string) => text) => {
    for (const name of units) writeFileSync(join(root, name), edit(read(name)));
    return runAsUser(root, [
      'sh',
      '-c',
      'systemd-analyze verify "$@" 2>&1',
      'sh',
      ...units.map((name) => `./${name}`),
    ]);
  };
  if (existsSync('/usr/bin/systemd-analyze')) {
    expect(await verify()).toBe('');
    expect(await verify((text) => text.replace('Restart=always', 'Restart=often'))).toContain('often');
  }

  expect(await once(launch('perennial-setup.service'), 'exit')).toEqual([0, null]);
  const offsets = {
    'console': 0,
    'intake': 100,
    'notification': 200,
    'reporting': 300,
    'worker': 400,
    'copy-worker': 401,
  };
  const running = Object.entries(offsets).map(([name, offset]) =>
    launch('perennial@.service', name, { PORT: `${base + offset}` }),
  );
  for (const offset of Object.values(offsets))
    await vi.waitFor(() => textOf(`http://127.0.0.1:${base + offset}/readyz`), 120_000);
  const settings = { ...filledIn, PERENNIAL_INTAKE: `http://localhost:${base}` };
  await firstTicket(aTerminal('administrator', settings, join(prefix, 'bin/perennial')), mail);
  expect(await once(launch('perennial-backup.service'), 'exit')).toEqual([0, null]);
  expect(readdirSync(join(root, 'var/backups/perennial'))).toEqual([
    expect.stringMatching(/^perennial-.*\.backup$/),
  ]);
  for (const child of running) {
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([0, null]);
  }
});
