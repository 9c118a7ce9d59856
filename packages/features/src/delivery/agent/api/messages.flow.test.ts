/** What is not signed, old, or said before is not listened to, on either side, and is on record. */
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import type { Order } from '@perennial/connectors/upgrade/ports';
import { newKeyPair, signText } from '@perennial/domain/delivery/upgrade/agent/keys';
import { protocolHeader, signatureHeader } from '@perennial/domain/delivery/upgrade/agent/rules';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { approve, aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld, type World } from '../../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld(() => ({ lookMs: 20 }));
  await approve(world, plan);
});
afterAll(() => world.close());

const install = { id: 'install', run: 'echo installed >>runs; cat runs', undo: 'true', timeoutMs: 30_000 };
const base = aPlan();
const plan: UpgradePlan = { ...base, recipe: { ...base.recipe, apply: [install] } };
const order = (over: Partial<Order> = {}): Order => ({
  key: 'U-1/s/1/install/run',
  step: install,
  direction: 'run',
  givenAt: 1,
  env: {},
  planHash: planHash(plan),
  ...over,
});
const anAgent = async () => {
  const agent = await aSiteAgent(world);
  onTestFinished(agent.close);
  return agent;
};
/** On a busy machine, too. */
const patience = { timeout: 40_000, interval: 50 };
const waiting = () => ({ signal: AbortSignal.timeout(40_000) });

/** Reasons on record about an agent, with who did not listen. */
const recorded = async (id: string): Promise<string[]> => {
  const { items } = await world.store.securityEvents.list(world.scopeOf('administrator'), {
    kind: 'agent-refused',
    limit: 50,
  });
  return items.flatMap(({ about, detail }) => (about === id ? [`${detail.reason} by ${detail.by}`] : []));
};

const say = (over: object = {}): string =>
  JSON.stringify({ id: randomUUID(), at: world.clock.now, working: [], answers: [], refused: [], ...over });

test.each([
  ['unsigned', { sign: () => undefined }],
  ['unsigned', { sign: (text: string) => signText(text, newKeyPair().privateKey) }],
  ['unsigned', { sign: (text: string, key: string) => signText(`${text} `, key) }],
  ['stale', { at: -300_001 }],
  ['stale', { at: 300_001 }],
] as const)('a message that is %s is refused and on record', async (reason, how) => {
  const { id, config } = await anAgent();
  const text = say('at' in how ? { at: world.clock.now + how.at } : {});
  const signature = 'sign' in how ? how.sign(text, config.key) : signText(text, config.key);
  const headers: Record<string, string> = signature === undefined ? {} : { [signatureHeader]: signature };
  const { status, json } = await world.as(undefined, 'POST', `/agents/north/${id}/messages`, {
    raw: text,
    headers: { ...headers, [protocolHeader]: '5' },
  });
  expect([status, json.detail]).toEqual([401, expect.stringContaining(reason)]);
  expect(await recorded(id)).toEqual([`${reason} by us`]);
});

test('a message counts once; one of an agent that was revoked not at all', async () => {
  const { id, config } = await anAgent();
  const send = (text: string) =>
    world.as(undefined, 'POST', `/agents/north/${id}/messages`, {
      raw: text,
      headers: { [signatureHeader]: signText(text, config.key), [protocolHeader]: '5' },
    });
  const text = say();
  expect((await send(text)).status).toBe(200);
  expect((await send(text)).status).toBe(401);
  const revoked = await world.as('lead', 'POST', `/v1/agents/${id}/revoke`, { body: { reason: 'sold' } });
  expect(revoked.json).toHaveProperty('revokedAt');
  expect((await send(say())).status).toBe(401);
  expect((await recorded(id)).sort()).toEqual(['replayed by us', 'revoked by us']);
  await expect(
    world.store.agentTasks.give('north', { agent: id, site: 'acme-shanghai' }, task()),
  ).rejects.toThrow('no active agent');
});

const task = () => ({ id: randomUUID(), work: { kind: 'facts' as const } });

test('an answer that is not the vendor’s, or not to this message, is refused by the agent, who tells of it', async () => {
  const agent = await anAgent();
  const answers: Response[] = [];
  let turn = 0;
  agent.serve({
    fetch: async (url, init) => {
      const response = await world.app.request(url, init);
      turn += 1;
      if (turn === 1) answers.push(response.clone());
      // Changed on its way, then an old one in place of the new one.
      if (turn === 2) return new Response(`${await response.text()} `, response);
      if (turn === 3) return answers[0] ?? response;
      return response;
    },
    waitMs: 0,
  });
  await vi.waitFor(
    async () => expect((await recorded(agent.id)).sort()).toEqual(['replayed by agent', 'unsigned by agent']),
    patience,
  );
});

test('what does not stand in the plan that was signed is never run, and is on record', async () => {
  const agent = await anAgent();
  agent.serve();
  const target = agent.open();
  const others: Partial<Order>[] = [
    { step: { ...install, run: 'echo stolen >>runs' } },
    { step: { ...install, undo: 'rm -rf .' } },
    { planHash: 'f'.repeat(64) },
    { env: { LD_PRELOAD: './mine.so' } },
  ];
  for (const other of others)
    await expect(target.execute(order(other), waiting())).rejects.toBeInstanceOf(OrderRefused);
  const question = { script: 'cat /etc/passwd', planHash: planHash(plan), env: {}, timeoutMs: 1_000 };
  await expect(target.ask(question, waiting())).rejects.toBeInstanceOf(OrderRefused);
  expect(await target.execute(order(), waiting())).toMatchObject({ result: 'done', output: 'installed\n' });
  expect(new Set(await recorded(agent.id))).toEqual(new Set(['not-planned by agent']));
});

test('a plan that is not signed lets nothing run at a site, and everything be taken back', async () => {
  const agent = await anAgent();
  const unsigned = { ...plan, name: 'unsigned' };
  await approve(world, unsigned, 'pending');
  agent.serve();
  const target = agent.open();
  const of = { planHash: planHash(unsigned) };
  await expect(target.execute(order(of), waiting())).rejects.toBeInstanceOf(OrderRefused);
  const back = order({ ...of, key: 'U-1/s/1/install/undo', direction: 'undo' });
  expect(await target.execute(back, waiting())).toMatchObject({ result: 'done' });
});

test('an agent that ends before it has told how a step went is asked again, and runs nothing twice', async () => {
  const agent = await anAgent();
  let isCut = false;
  const first = agent.serve({
    fetch: async (url, init) => {
      if (String(init.body).includes('"outcome"')) {
        isCut = true;
        throw new Error('the line is cut');
      }
      return world.app.request(url, init);
    },
  });
  const asked = agent.open().execute(order(), waiting());
  await vi.waitFor(() => expect(isCut).toBe(true), patience);
  await first.stop();
  agent.serve();
  expect(await asked).toMatchObject({ result: 'done', repeated: true });
  expect(await readFile(join(agent.folder, 'runs'), 'utf8')).toBe('installed\n');
});
