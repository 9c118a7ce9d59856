/** The listener against a real Dovecot and a real store. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { demoTenant, seedRegisters } from '@perennial/devstack/demo/seed';
import { imapKind, maxMailBytes } from '@perennial/domain/desk/channel/kinds/email';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { drainInbound } from '@perennial/features/desk/inbound/actions/drain';
import { openStore } from '@perennial/features/open-store';
import { createLogger } from '@perennial/service-kit/logger';
import { unavailable } from '@perennial/store/core/outage';
import { type Dovecot, dovecotPassword, hasDovecot, startDovecot } from '@perennial/testkit/channels/dovecot';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { type ListenDeps, type Pace, runMailboxes } from './listen.ts';

const [uri, masterKey] = [freshDatabase(), randomBytes(32)];
const store = openStore({ uri, masterKey });
let dovecot: Dovecot;
let vendors = 0;

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 30_000, interval: 25 });

const listening = async (server: Server): Promise<number> => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return Reflect.get(Object(server.address()), 'port');
};

/** Returns the port of a relay to Dovecot. `intercept` may answer a command in the server's place. */
const relay = (intercept: (command: string) => string | undefined): Promise<number> =>
  listening(
    createServer((client) => {
      const server = connect(dovecot.port, '127.0.0.1');
      server.on('error', () => client.destroy()).pipe(client);
      client.on('error', () => server.destroy()).on('close', () => server.destroy());
      client.on('data', (bytes) => {
        const answer = intercept(String(bytes));
        if (answer === undefined) server.write(bytes);
        else client.write(`${String(bytes).split(' ')[0]} ${answer}\r\n`);
      });
    }),
  );

/** A vendor of its own, with a mailbox named after it. */
const aVendor = (tenant = `v${++vendors}`) => {
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  const ref = { tenant, id: 'support' };
  /** What the queue got, once each, in order. */
  const stored = new Map<string, InboundDraft>();
  const offered: string[] = [];
  const accept: typeof store.inbound.accept = async (...args) => {
    const messages = await store.inbound.accept(...args);
    for (const message of messages) stored.set(message.id, message);
    offered.push(...messages.map(({ subject = '' }) => subject));
    return messages;
  };
  onTestFinished(async () => {
    for (const { id } of await store.channels.list(scope)) await store.channels.remove(scope, id, 'test');
  });
  const health = async (id = ref.id) => (await store.channels.open({ tenant, id }))?.health;
  return {
    ref,
    scope,
    offered,
    accept,
    health,
    put(
      settings: object = {},
      credentials: Record<string, string> = { password: dovecotPassword },
      id = ref.id,
    ) {
      const usual = {
        address: `${id}@${tenant}.example`,
        host: '127.0.0.1',
        port: dovecot.port,
        security: 'none',
      };
      const draft = { id, kind: 'imap', name: id, enabled: true, credentials } as const;
      return store.channels.put(
        scope,
        { ...draft, settings: imapKind.settings.parse({ ...usual, ...settings }) },
        'test',
      );
    },
    run(over: Partial<ListenDeps> & { accept?: typeof accept } = {}, pace: Partial<Pace> = {}) {
      const deps = { now: Date.now, logger: createLogger('test', 'silent'), allow: ['127.0.0.1'], ...over };
      const inbound = { ...store.inbound, accept: over.accept ?? accept };
      const { stop } = runMailboxes(
        { ...deps, store: { ...store, inbound } },
        { reloadMs: 30, retryMs: 5, checkMs: 50, ...pace },
      );
      onTestFinished(stop);
      return stop;
    },
    deliver: (
      subject: string,
      options?: Parameters<Dovecot['deliver']>[2],
      raw = rawMail({ subject }),
      id = ref.id,
    ) => dovecot.deliver(`${id}@${tenant}.example`, raw, options),
    connected: (id?: string) => eventually(async () => (await health(id))?.okAt).toBeDefined(),
    drafts: () => [...stored.values()],
    subjects: async () => [...stored.values()].map(({ subject }) => subject),
  };
};

describe.skipIf(!hasDovecot)('a mailbox', () => {
  beforeAll(async () => {
    [dovecot] = await Promise.all([startDovecot(), store.ensureIndexes()]);
  });
  afterAll(() => Promise.all([dovecot.close(), store.close()]));

  test('old mail is left alone; new mail of each mailbox arrives by IDLE, with the server’s arrival time', async () => {
    const v = aVendor();
    v.deliver('old');
    await Promise.all([v.put(), v.put({}, undefined, 'vip')]);
    v.run({}, { checkMs: 3_600_000 });
    await Promise.all([v.connected(), v.connected('vip')]);
    const at = Date.parse('2026-01-05T01:00:00Z');
    v.deliver('new', { at });
    v.deliver('', {}, rawMail({ subject: 'vip' }), 'vip');
    await eventually(async () => (await v.subjects()).sort()).toEqual(['new', 'vip']);
    expect(v.drafts().find(({ source }) => source === 'support')).toMatchObject({
      subject: 'new',
      receivedAt: at,
    });
  });

  test('importSince takes older mail from that day on', async () => {
    const v = aVendor();
    for (const day of ['2026-01-06', '2026-01-04', '2026-01-05']) v.deliver(day, { at: Date.parse(day) });
    await v.put({ importSince: '2026-01-05' });
    v.run();
    await v.connected();
    expect((await v.subjects()).sort()).toEqual(['2026-01-05', '2026-01-06']);
  });

  test('a server that is down and comes back with a new UIDVALIDITY loses and doubles nothing', async () => {
    const v = aVendor();
    v.deliver('old', { at: Date.now() - 60_000 });
    await v.put();
    v.run();
    await v.connected();
    v.deliver('one');
    v.deliver('', {}, rawMail({ subject: 'no id', headers: { 'Message-ID': '' } }));
    await eventually(v.subjects).toEqual(['one', 'no id']);
    await dovecot.stop();
    await eventually(async () => (await v.health())?.error).toMatch(/ECONNREFUSED/);
    v.deliver('meanwhile');
    dovecot.renumber(`support@${v.ref.tenant}.example`, 42);
    await dovecot.start();
    await eventually(v.subjects).toEqual(['one', 'no id', 'meanwhile']);
    expect(v.offered).toEqual(['one', 'no id', 'one', 'no id', 'meanwhile']);
    await eventually(async () => (await v.health())?.error).toBeUndefined();
  });

  test('a store outage between fetch and store is not blamed on the mail, and another process takes over', async () => {
    const v = aVendor();
    await v.put();
    let failed = 0;
    const stop = v.run({
      accept: async (tenant, drafts, cursor) => {
        if (drafts.length === 0) return v.accept(tenant, drafts, cursor);
        failed += 1;
        throw unavailable();
      },
    });
    await v.connected();
    v.run();
    v.deliver('one');
    await eventually(async () => failed).toBeGreaterThan(4);
    expect(v.offered).toEqual([]);
    await stop();
    await eventually(v.subjects).toEqual(['one']);
    expect(v.drafts()[0]?.fault).toBeUndefined();
  });

  test('a mail that a killed process had fetched is stored by the next one, once', async () => {
    const v = aVendor();
    v.deliver('one');
    await v.put({ importSince: '2020-01-01' });
    const script = join(import.meta.dirname, 'testing/killed-listener.ts');
    const child = spawn(process.execPath, [script, uri, masterKey.toString('hex')], { stdio: 'inherit' });
    onTestFinished(() => void child.kill());
    expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);
    v.run();
    await v.connected();
    expect(v.offered).toEqual(['one']);
  });

  test('oversize, broken and unfetchable mail goes to triage and blocks nothing', async () => {
    const v = aVendor();
    await v.put();
    let aheadMs = 0;
    v.run({ now: () => Date.now() + aheadMs });
    await v.connected();
    const file = randomBytes(2_500_000);
    v.deliver(
      '',
      {},
      `${rawMail({ subject: 'huge', text: 'see the dump', files: { a: Buffer.from('a') } })}${`${'x'.repeat(998)}\r\n`.repeat(maxMailBytes / 1_000 + 1)}`,
    );
    v.deliver('', {}, 'noise');
    v.deliver('damaged', { damaged: true });
    v.deliver('', {}, rawMail({ subject: 'large', files: { 'dump.bin': file } }));
    await eventually(v.subjects).toContain('large');
    aheadMs = 600_000;
    await eventually(async () => v.drafts().map(({ fault }) => fault)).toEqual([
      'tooLarge',
      'unreadable',
      undefined,
      'unreadable',
    ]);
    const [huge, , large, damaged] = v.drafts();
    expect(huge).toMatchObject({
      subject: 'huge',
      text: expect.stringMatching(/^see the dump.*still in the mailbox/s),
    });
    expect(damaged?.subject).toBe('UID 3');
    const kept = await store.attachments.get(v.scope, large?.attachments[0]?.sha256 ?? '');
    expect(file.equals(kept?.bytes ?? Buffer.alloc(0))).toBe(true);
  });

  test.each([
    ['NO [UNAVAILABLE] Try again later', 1],
    ['OK Nothing', 1],
    ['NO System busy', 300],
  ])(
    'a mail whose download gets "%s" for %d minutes arrives, also after a restart',
    async (answer, minutes) => {
      const v = aVendor();
      let [isBusy, aheadMs] = [true, 0];
      const now = () => Date.now() + aheadMs;
      const port = await relay((command) => (isBusy && /FETCH 1\b.*BODY/.test(command) ? answer : undefined));
      v.deliver('first');
      v.deliver('second');
      await v.put({ port, importSince: '2020-01-01' });
      const stop = v.run({ now });
      await eventually(v.subjects).toEqual(['second']);
      aheadMs = minutes * 60_000;
      const before = minutes > 10 ? ['second', 'UID 1'] : ['second'];
      await eventually(v.subjects).toEqual(before);
      await stop();
      for (const message of (await store.inbound.list(v.scope, { limit: 9 })).items)
        await store.inbound.finish(message, { outcome: message.fault ? 'triage' : 'opened' });
      isBusy = false;
      aheadMs += 600_000;
      v.run({ now });
      await eventually(v.subjects).toEqual([...before, 'first']);
      await eventually(() => store.inbound.summary(v.scope)).toMatchObject({ waiting: 0 });
    },
  );

  test('a wrong password is reported, and the corrected one is used at once', async () => {
    const v = aVendor();
    await v.put({}, { password: 'wrong' });
    v.run({}, { retryMs: 60_000 });
    await eventually(async () => (await v.health())?.error).toMatch(/refused the login/);
    await v.put();
    await v.connected();
  });

  test.each([
    [{}, /without encryption/, []],
    [{ security: 'tls' }, /not a public address/, []],
    [{ security: 'tls', host: 'localhost' }, /not allowed/, []],
    [{ security: 'starttls' }, /STARTTLS/, ['127.0.0.1']],
    [{ folder: 'Nothing' }, /no folder Nothing/, ['127.0.0.1']],
  ])('refuses %j', async (settings, error, allow) => {
    const v = aVendor();
    await v.put(settings);
    v.run({ allow });
    await eventually(async () => (await v.health())?.error).toMatch(error);
  });

  describe('with the port', () => {
    const logger = createLogger('test', 'silent');
    const deps = {
      store,
      logger,
      now: Date.now,
      command: () => Promise.reject(new Error('no workflow')),
    };
    let v: ReturnType<typeof aVendor>;
    const submit = async (from: string, text: string, id: string): Promise<void> => {
      const before = v.offered.length;
      v.deliver('', {}, rawMail({ from, text, subject: text, headers: { 'Message-ID': `<${id}@x>` } }));
      await eventually(async () => v.offered.length).toBe(before + 1);
      await drainInbound(deps);
    };
    beforeAll(async () => void (await seedRegisters(store, 'http://intake', Date.now())));
    beforeEach(async () => {
      v = aVendor(demoTenant);
      await v.put();
      v.run();
      await v.connected();
      await submit('sun.lei@bohai.example', 'Only for Bohai', 'bohai');
    });
    inboundContract('IMAP', () => ({
      channel: 'email',
      store,
      tenant: demoTenant,
      customer: 'acme',
      foreignTicket: 'T-1001',
      submit: ({ id, text, from }) =>
        submit(from === 'known' ? 'wang.fang@acme.example' : 'who@else.example', text, id),
    }));
  });

  test('logs in with an OAuth2 token', async () => {
    const v = aVendor();
    const port = await listening(
      createHttpServer(async (request, response) => {
        const right =
          (await text(request)) === 'client_id=app&grant_type=client_credentials&client_secret=s&scope=imap';
        response
          .writeHead(right ? 200 : 401)
          .end(JSON.stringify(right ? { access_token: dovecotPassword } : { error: 'invalid_client' }));
      }),
    );
    const oauth = { tokenUrl: `http://127.0.0.1:${port}/token`, clientId: 'app', scope: 'imap' };
    await v.put(oauth, { clientSecret: 'old' });
    v.run();
    await eventually(async () => (await v.health())?.error).toMatch(/invalid_client/);
    await v.put(oauth, { clientSecret: 's' });
    await v.connected();
  });

  test('sends its ID between login and folder, as NetEase demands', async () => {
    const v = aVendor();
    const sent: string[] = [];
    const port = await relay((command) => void sent.push(command));
    await v.put({ port });
    v.run();
    await v.connected();
    expect(sent.join('')).toMatch(/ (AUTHENTICATE|LOGIN) .* ID \("name" "Perennial".* EXAMINE /s);
  });
});
