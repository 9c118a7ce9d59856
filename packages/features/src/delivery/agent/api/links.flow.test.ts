/** Real databases behind an agent, intake's relay and a worker's end, each on its own socket. */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { routed } from '@perennial/connectors/database/link/dial';
import { verifiableDatabase } from '@perennial/connectors/database/link/postgres-login';
import { agentLinks } from '@perennial/connectors/database/link/through-agent';
import * as mysql from '@perennial/connectors/database/mysql/session';
import { copyOut } from '@perennial/connectors/database/postgres/copy-text/copy-out';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { signText } from '@perennial/domain/delivery/upgrade/agent/keys';
import { createLogger } from '@perennial/service-kit/logger';
import { acceptUpgrades, serverOptionsOf } from '@perennial/service-kit/upgrade';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld } from '../../../testing/world.ts';
import { agentLinkRelay } from './links.ts';

const world = await openWorld(() => ({ lookMs: 30 }));
const postgres = await startPostgres();
afterAll(() => Promise.all([world.close(), postgres.stop()]));
const { store, clock } = world;

const listen = async (upgrades) => {
  const server = createServer(serverOptionsOf(upgrades), (_, response) => response.end());
  const cut = acceptUpgrades(server, upgrades);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    cut();
    server.close();
  });
  return { url: `http://127.0.0.1:${server.address().port}`, cut };
};

const aLink = async (database = postgres.url, { databases = [new URL(database).host], pingMs } = {}) => {
  const links = agentLinks(pingMs);
  const sockets = [];
  const worker = await listen({ path: /^/, handle: links.accept });
  const relay = agentLinkRelay({ store, now: () => clock.now, logger: createLogger('test', 'silent') }, 100);
  const intake = await listen({
    ...relay,
    handle: (request, socket, head) => {
      sockets.push(socket);
      relay.handle(request, socket, head);
    },
  });
  const agent = await aSiteAgent(world);
  agent.serve({ config: { ...agent.config, url: intake.url }, databases, waitMs: 100 });
  onTestFinished(async () => {
    links.close();
    await agent.close();
  });
  const box = {
    give: (task) =>
      store.agentTasks.give('north', { agent: agent.id, site: 'acme-shanghai', worker: worker.url }, task),
    look: (task) => store.agentTasks.look('north', task),
  };
  const name = verifiableDatabase(new URL(database));
  const dial = () =>
    links.dial(
      { tenant: 'north', id: agent.id, box },
      { host: '127.0.0.1', port: Number(new URL(database).port), ...(name && { database: name }) },
    );
  // A driver that connected by itself would not find this host.
  const url = routed(database.replace('127.0.0.1', 'erp.invalid'), agent.id, dial);
  return {
    agent,
    intake,
    sockets,
    url,
    box,
    connect: () => openSession({ connectionString: url, name: agent.id }),
  };
};

const { host } = new URL(postgres.url);

test.each(['', '/postgres'])(
  'many sessions carry large values in both directions, to host:port%s',
  async (name) => {
    const sessions = await aLink(postgres.url, { databases: [host + name] }).then(({ connect }) =>
      Promise.all(Array.from({ length: 9 }, connect)),
    );
    const text = '导管'.repeat(600_000);
    expect((await textRows(sessions[0], 'SELECT $1::text', [text]))[0][0] === text).toBe(true);
    let rows = 0;
    for await (const { ends } of copyOut(
      sessions[1],
      'SELECT generate_series(1, 300000)',
      new AbortController().signal,
    ))
      rows += ends.length;
    expect(rows).toBe(300_000);
    await Promise.all(sessions.map((session) => session.end()));
  },
);

test.skipIf(mariadbMissing)('MariaDB, which speaks first, works too', async () => {
  const server = await startMariadb();
  onTestFinished(server.stop);
  const { url, intake } = await aLink(server.url());
  const { client } = await mysql.openSession(url);
  expect(await mysql.textRows(client, "SELECT '合格'")).toEqual([['合格']]);
  intake.cut();
  await expect(mysql.textRows(client, 'SELECT 1')).rejects.toSatisfy(isUnavailable);
});

test('the agent refuses a database that its file does not name', async () => {
  await expect((await aLink(postgres.url, { databases: [] })).connect()).rejects.toThrow(
    'refused the database',
  );
});

test.each([
  ['another database', postgres.url.replace(/postgres$/, 'template1')],
  ['TLS', `${postgres.url}?sslmode=no-verify`],
  ['MySQL', postgres.url.replace(/^\w+/, 'mysql')],
])('an entry that names a database does not allow %s', async (_, url) => {
  const { connect } = await aLink(url, { databases: [`${host}/postgres`] });
  await expect(connect()).rejects.toThrow('only for PostgreSQL without TLS');
});

test('the agent checks the login itself, whichever database the worker has announced', async () => {
  const { url, connect } = await aLink(postgres.url, { databases: [`${host}/postgres`] });
  const open = (connectionString) => openSession({ connectionString, name: 'test' });
  for (const path of ['template1', 'postgres?sslmode=no-verify', 'postgres?replication=database'])
    await expect(open(url.replace('postgres#', `${path}#`)), path).rejects.toThrow('Connection terminated');
  await expect(open(url.replace('//', '//unknown'))).rejects.toMatchObject({
    code: expect.stringMatching(/^28/),
  });
  await (await connect()).end();
});

test.each([
  ['is cut', ({ intake }) => intake.cut()],
  ['goes silent', ({ sockets }) => sockets.map((socket) => socket.unpipe())],
])('a link that %s counts as an outage, releases its locks and comes back', async (_, fault) => {
  const link = await aLink(postgres.url, { pingMs: 300 });
  const session = await link.connect();
  await session.query('SELECT pg_advisory_lock(1)');
  fault(link);
  await expect(session.query('SELECT 1')).rejects.toSatisfy(isUnavailable);
  const next = await vi.waitFor(link.connect, 40_000);
  await next.query('SELECT pg_advisory_lock(1)');
  await next.end();
});

test('revoking the agent ends its sessions', async () => {
  const { connect, agent } = await aLink();
  const session = await connect();
  const ended = new Promise((resolve) => session.once('end', resolve));
  await store.agents.revoke(world.scopeOf('lead'), agent.id, 'contract ended');
  await ended;
  await expect(session.query('SELECT 1')).rejects.toSatisfy(isUnavailable);
});

test('intake relays only a fresh request that the task’s own agent has signed', async () => {
  const [{ agent, intake }, other] = [await aLink(), await aLink()];
  await other.agent.stop();
  const task = randomUUID();
  await other.box.give({
    id: task,
    work: { kind: 'link', host: '127.0.0.1', port: Number(new URL(postgres.url).port) },
  });
  const pathAt = (at) => `/agents/north/${agent.id}/links/${task}/${at}/${randomUUID()}`;
  const status = async (path, key = agent.config.key) => {
    const headers = {
      'connection': 'upgrade',
      'upgrade': 'websocket',
      'x-perennial-signature': signText(path, key),
    };
    return (await once(get(intake.url + path, { headers, agent: false }), 'response'))[0].resume().statusCode;
  };
  const path = pathAt(clock.now);
  expect(await status(path, other.agent.config.key)).toBe(401);
  expect(await status(pathAt(clock.now - 600_000))).toBe(401);
  expect([await status(path), await status(path)]).toEqual([404, 401]);
  expect(await status('/v1/tickets')).toBe(200);
});
