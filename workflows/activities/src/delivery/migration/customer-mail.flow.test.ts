/** What a customer's people are mailed during a cutover and a rollback. */
import { play } from '@perennial/definitions/delivery/migration/testing/play';
import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { openWorld } from '@perennial/features/testing/world';
import { mayReceive } from '@perennial/store/platform/notification/access';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { afterAll, expect, test } from 'vitest';
import { projectMigration } from './project.ts';

const world = await openWorld();
afterAll(() => world.close());
const lead = world.scopeOf('lead');
const { store } = world;

const contact = (name: string) => ({ name, email: `${name}@mill.example` });
const person = (id: string, roles: string[], locale = 'en') => ({
  id,
  name: id,
  customer: 'mill',
  roles,
  locale,
  contacts: { email: `${id}@mill.example` },
});
const site = { ...(await store.registers.get(lead, 'sites', 'acme-shanghai')), customer: 'mill' };
const customer = {
  id: 'mill',
  name: 'Mill',
  locale: 'zh-CN',
  contacts: [contact('office'), contact('Olga')],
};
await store.registers.put(lead, 'customers', [customer], undefined);
await store.registers.put(
  lead,
  'sites',
  [
    { ...site, id: 'plant', name: 'Plant', timeZone: 'Asia/Shanghai', contacts: [contact('gate')] },
    { ...site, id: 'depot', name: 'Depot', contacts: [contact('depot')] },
    { ...site, id: 'trial', name: 'Trial', staging: true },
  ],
  undefined,
);
await store.registers.put(
  lead,
  'people',
  [person('olga', ['customer-owner']), person('pam', ['project-manager']), person('wu', [], 'zh-CN')],
  undefined,
);

type Game = ReturnType<typeof play>;

/** The mails to the customer that projecting these events queues. */
const mailsOf = async (game: Game, events: MigrationEvent[], at = 'plant'): Promise<Delivery[]> => {
  const queued: Delivery[] = [];
  const record: MigrationRecord = { ...game.record(), tenant: lead.tenant, customer: 'mill', site: at };
  await projectMigration({
    ...store,
    migrations: { ...store.migrations, flush: async ({ deliveries }) => void queued.push(...deliveries) },
    reports: store.migrationReports,
    now: game.now,
    origin: () => ({ workflowId: record.workflow.id, runId: 'run' }),
    planOf: async () => undefined,
  })({ record, events });
  return queued.filter(({ address }) => address.endsWith('@mill.example'));
};

/** What the owner is mailed if each event is projected by itself. */
const ownerReads = async (game: Game): Promise<Delivery['payload'][]> => {
  const mails: Delivery[] = [];
  for (const event of game.state().events) mails.push(...(await mailsOf(game, [event])));
  return mails.filter(({ recipient }) => recipient === 'olga').map(({ payload }) => payload);
};

const subjectsAfterCall = async (game: Game): Promise<string[]> =>
  (await ownerReads(game)).slice(1).map(({ subject }) => subject);

test('everybody at the site is notified once when to stop, in their language and without a link', async () => {
  const game = play().through('cut-over');
  const called = game.state().events.filter(({ kind }) => kind === 'cutover-called');
  const mails = await mailsOf(game, called);
  const time = new Date((game.record().cutover?.freezeAt ?? 0) + 8 * 3_600_000).toISOString().slice(11, 19);
  const en = `Plant: stop work in the old system by 2026-11-02 ${time} (UTC+08:00)`;
  const zh = `Plant：请在 11月2日 ${time.slice(0, 5)} 前停止使用旧系统`;
  expect(mails.map(({ address, payload }) => `${address.split('@')[0]} ${payload.subject}`).sort()).toEqual([
    `gate ${zh}`,
    `office ${zh}`,
    `olga ${en}`,
    `pam ${en}`,
    `wu ${zh}`,
  ]);
  for (const mail of mails) {
    expect(JSON.stringify(mail.payload)).not.toMatch(/http|path|perennial/);
    expect(await mayReceive(store, mail)).toBe(true);
  }
  expect(await mailsOf(game, called, 'trial')).toEqual([]);
});

test('a project manager gets one mail when the new system opens, and none that is out of date', async () => {
  const game = play().through('hypercare');
  const events = game.state().events.filter(({ kind }) => kind === 'cutover-called' || kind === 'cut-over');
  const mails = (await mailsOf(game, events)).filter(({ recipient }) => recipient === 'pam');
  expect(mails.map(({ payload }) => payload.subject)).toEqual(['Plant: the new system is open']);
});

test('an abort during the countdown sends users back to work', async () => {
  const game = play().through('cut-over');
  game.say('abort', { reason: 'stocktaking' });
  game.settle();
  expect(await subjectsAfterCall(game)).toEqual(['Plant: the move is cancelled, continue in the old system']);
});

test('a cutover that is undone after the switch asks users to check their entries', async () => {
  const game = play().through('hypercare', ({ step }) =>
    step === 'smoke' ? new Error('no rows') : undefined,
  );
  expect((await ownerReads(game)).at(-1)?.text).toMatch(/continue to work in the old system.*check that/s);
});

test('users follow a rollback that is cancelled, and one that completes', async () => {
  const game = play().through('hypercare');
  // Cancelled before the downtime began, so no mail is sent.
  game.say('rollback', { reason: 'wrong prices' });
  game.settle(({ step }) => (step === 'checkReverse' ? new Error('connection refused') : undefined));
  game.say('rollback', { reason: 'wrong prices' });
  game.settle(({ step }) => (step === 'verifyReverse' ? new Error('connection refused') : undefined));
  game.say('rollback', { reason: 'wrong prices' });
  game.settle();
  expect(await subjectsAfterCall(game)).toEqual([
    'Plant: the new system is open',
    'Plant: stop work in the new system now',
    'Plant: continue in the new system',
    'Plant: stop work in the new system now',
    'Plant: the old system is open again',
  ]);
});

test('a late rollback stops users only once it is approved', async () => {
  const game = play().through('hypercare');
  game.wait(game.record().terms.reverseWindowMs);
  game.settle();
  game.say('rollback', { reason: 'wrong prices' });
  game.settle();
  expect(game.record().rollback).toMatchObject({ late: true, done: [] });
  expect(await subjectsAfterCall(game)).toEqual(['Plant: the new system is open']);
  game.approve('rollback-late');
  game.settle();
  expect((await ownerReads(game)).slice(2)).toMatchObject([
    { subject: 'Plant: stop work in the new system now' },
    { subject: 'Plant: the old system is open again', text: expect.stringContaining('check that') },
  ]);
});
