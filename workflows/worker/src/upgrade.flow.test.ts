/** Upgrades on the real server, their sites in memory: to the end, and back. */
import { recordQuery } from '@perennial/definitions/delivery/site-upgrade/contract';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { temporalAddress } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { historiesOf } from './testing/migration/histories.ts';
import { startUpgradeWorld, type UpgradeWorld } from './testing/upgrade/world.ts';
import { waitFor } from './testing/wait-for.ts';

vi.setConfig({ testTimeout: 170_000 });
let world: UpgradeWorld;
beforeAll(async () => {
  world = await startUpgradeWorld(temporalAddress());
});
afterAll(() => world.stop());

const day = 86_400_000;
const there = [
  'pre-flight',
  'run backup',
  'run restore-check',
  'run drain',
  'invariants',
  'run snapshot',
  'run install',
  'run schema',
  'compare',
  'verify 1.1.0',
  'undo drain',
];

test('one site, and a day of soak that the server skips', async () => {
  const site = await world.openSite(aPlan({ soakMs: day }), world.skipping);
  expect(await site.handle.result()).toEqual({ site: 'acme', outcome: 'done' });
  expect(site.asked().slice(0, there.length)).toEqual(there);
  const record = site.record();
  expect(record).toMatchObject({ state: 'done', attempt: 1, blockers: [] });
  const soak = record?.stages.find(({ stage }) => stage === 'soak');
  expect((soak?.endedAt ?? 0) - (soak?.startedAt ?? 0)).toBeGreaterThanOrEqual(day);
});

test('a replay gives a site the times that it had, although its writes are slow', async ({
  onTestFinished,
}) => {
  world.script.slowStore(200);
  onTestFinished(() => world.script.slowStore(0));
  const site = await world.openSite();
  await site.handle.result();
  // A new worker must replay the history to answer.
  await (await world.dismiss())();
  expect((await site.handle.query(recordQuery)).stages).toEqual(site.record().stages);
});

test('other writers are held during the downtime', async () => {
  const site = await world.openSite(aPlan({ writers: { steps: [aPlan().recipe.drain] } }));
  expect(await site.handle.result()).toEqual({ site: 'acme', outcome: 'done' });
  expect(site.asked()).toEqual([...there.toSpliced(4, 0, 'site.writers'), 'site.writersReleased']);
});

test('rehearsed, signed, and upgraded in waves; Temporal shows what a project manager asks', async () => {
  const sites = ['s1', 's2', 's3', 's4', 's5'];
  const waves = [
    { name: 'canary', take: { count: 1 } },
    { name: 'rest', take: { rest: true }, parallel: 2 },
  ] as const;
  const u = await world.open(sites, aPlan({ waves: [...waves] }));
  await u.say('start', {});
  await u.sign();
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'closed' });
  expect(u.run()).toMatchObject({ state: 'closed', sites: { total: 5, done: 5, open: 0 }, blockers: [] });
  for (const site of sites) expect(u.site(site)?.outcome).toBe('done');
  // There and back, and nobody is left on the new version there.
  expect(u.asked('staging')).toEqual([
    ...there.slice(0, -1),
    'site.copy',
    'undo schema',
    'undo install',
    'compare',
    'verify 1.0.0',
    'undo drain',
  ]);
  const { searchAttributes } = await u.handle.describe();
  expect(searchAttributes).toMatchObject({ Phase: ['closed'] });
  const { events } = await u.handle.fetchHistory();
  expect(events?.length).toBeLessThan(1_000);
});

test.each([
  ['all at once', 2],
  ['one by one', 1],
])('sites whose window opens after their wave has begun are upgraded in it, %s', async (_, parallel) => {
  const u = await world.open(['a', 'b'], aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel }] }));
  world.script.keepClosed(u.no, 1_000);
  await u.say('start', {});
  await u.sign();
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'closed' });
  expect(u.run()?.sites).toMatchObject({ done: 2 });
});

test('a site that fails is turned back and stops its wave; taken up again it lets it go on', async () => {
  let broken = true;
  const u = await world.open(
    ['a', 'b'],
    aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel: 1 }] }),
  );
  world.script.on(({ no, site, what }) =>
    broken && no === u.no && site === 'a' && what === 'run schema'
      ? { results: [{ id: 'schema', verdict: 'failed', evidence: 'a column is missing', tookMs: 1 }] }
      : undefined,
  );
  await u.say('start', {});
  await u.sign();
  // It stops as soon as the site turns back, and hears later that it has arrived.
  await u.until('its site to be back', () => u.run()?.waves[0]?.sites['rolled-back'] === 1);
  expect(u.run()).toMatchObject({ state: 'blocked', waves: [{ state: 'stopped' }] });
  expect(u.site('a')).toMatchObject({ outcome: 'rolled-back', rollback: { verdict: 'passed' } });
  broken = false;
  await u.say('accept', { finding: 'wave.1', reason: 'the column is there now' });
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'closed' });
  expect(u.run()?.sites).toMatchObject({ 'done': 1, 'rolled-back': 1 });
});

test('staging follows while a site is postponed, and goes back with the whole upgrade', async () => {
  const u = await world.open(
    ['a', 'b'],
    aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel: 2 }] }),
  );
  world.script.letStagingFollow(u.no);
  const postponed = Promise.withResolvers<undefined>();
  world.script.on(({ no, site }) => (no === u.no && site === 'a' ? postponed.promise : undefined));
  await u.say('start', {});
  await u.sign();
  await u.until('its site to begin', () => u.asked('a').length > 0);
  await u.sayTo('a', 'postpone', { startsAt: Date.now() + 700 * day });
  postponed.resolve(undefined);
  await u.until('staging to follow', () => u.site('staging')?.outcome === 'done');
  await u.say('rollback', { reason: 'prices are wrong', now: true });
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'rolled-back' });
  await u.until('staging to go back', () => u.site('staging')?.outcome === 'rolled-back');
  expect(u.asked('a')).toEqual(['pre-flight']);
});

test('a store that is away for a while costs a site nothing but time', async () => {
  const site = await world.openSite(aPlan({ soakMs: day }));
  await waitFor('the site to soak', () => site.record()?.stage === 'soak');
  const before = site.record()?.seq ?? 0;
  world.script.loseStore(site.upgrade, 3);
  await site.say('rollback', { reason: 'prices are wrong' });
  // Answered once it is written, and not before.
  expect(site.record()?.seq).toBeGreaterThan(before);
  expect(await site.handle.result()).toEqual({ site: 'acme', outcome: 'rolled-back' });
  expect(site.record()?.outcome).toBe('rolled-back');
});

test('a command that cannot be taken is refused at once, with its rule', async () => {
  const site = await world.openSite(aPlan({ soakMs: day }));
  await waitFor('the site to soak', () => site.record()?.stage === 'soak');
  await expect(site.say('skip', { reason: 'x' })).rejects.toMatchObject({
    cause: { type: 'upgrade.refused', message: expect.stringContaining('Roll the site back') },
  });
  expect(await site.say('rollback', { reason: 'prices are wrong' })).toMatchObject({
    seq: expect.any(Number),
  });
  expect(await site.handle.result()).toEqual({ site: 'acme', outcome: 'rolled-back' });
  // Of all that was written, only the command, the safety copy and the end were left to the server: they have to be in the history first.
  // So was the first write, beside the search for a window.
  const { events } = await site.handle.fetchHistory();
  const written = (events ?? []).filter(
    (e) => e.activityTaskScheduledEventAttributes?.activityType?.name === 'projectSite',
  );
  expect(written).toHaveLength(4);
});

test('each of its workflows goes on as another run when its history is full: nothing it knew is lost, and no command', async () => {
  const u = await world.open(['a'], aPlan({ soakMs: day }));
  const ids = { run: u.handle.workflowId, site: u.siteHandle('a').workflowId };
  const wave = `wave/${u.tenant}/${u.no}/1`;
  /** Signals that say nothing new, and a command, while no worker is there: all of it is found at once in a history that is full. */
  const fill = async (
    signals: [workflowId: string, times: number, signal: string, told?: object][],
    give: () => Promise<unknown>,
  ) => {
    const hire = await world.dismiss();
    const given = give();
    await Promise.all(
      signals.map(async ([workflowId, times, signal, told]) => {
        const handle = world.client.workflow.getHandle(workflowId);
        const args = told ? [told] : [];
        for (let sent = 0; sent < times; sent += 50)
          await Promise.all(Array.from({ length: 50 }, () => handle.signal(signal, ...args)));
      }),
    );
    await hire();
    await given;
  };
  const runsOf = async (id: string): Promise<number> => (await historiesOf(world.client, id)).length;

  await u.say('start', {});
  await u.until('its approval', () => u.run()?.approvals[0]?.state === 'pending');
  const before = u.run();
  await fill([[ids.run, 400, 'reflush']], () => u.say('pause', { reason: 'month end' }));
  await waitFor('another run of the upgrade', async () => (await runsOf(ids.run)) > 1);
  expect(await u.say('resume', {})).toMatchObject({ state: 'running' });
  expect(u.run()).toMatchObject({ phase: 'approval', approvals: before?.approvals, waves: before?.waves });
  // The approval tells whoever answers for the upgrade now.
  await u.sign();

  await u.until('its site to soak', () => u.site('a')?.stage === 'soak');
  const soaking = u.site('a');
  const told = { site: 'a', attempt: 1, status: 'working' };
  const longer = { until: Date.now() + day, reason: 'a free weekend' };
  await fill(
    [
      [wave, 600, 'site', told],
      [ids.site, 700, 'reflush'],
    ],
    () => u.sayTo('a', 'extend-window', longer),
  );
  await waitFor('another run of its wave', async () => (await runsOf(wave)) > 1);
  await waitFor('another run of its site', async () => (await runsOf(ids.site)) > 1);
  const { begun, before: measured, baseline, stages = [] } = soaking ?? {};
  expect(u.site('a')).toMatchObject({ stage: 'soak', begun, before: measured, baseline });
  expect(u.site('a')?.stages).toHaveLength(stages.length);
  await u.say('rollback', { reason: 'prices are wrong', now: true });
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'rolled-back' });
  expect(u.site('a')).toMatchObject({ outcome: 'rolled-back', rollback: { verdict: 'passed' } });
});

test('workers that go in the middle of a step take nothing with them', async () => {
  const u = await world.open(['a']);
  let held: (() => void) | undefined;
  const isHeld = new Promise<void>((resolve) => {
    held = resolve;
  });
  let times = 0;
  world.script.on(async ({ no, site, what }) => {
    if (no !== u.no || site !== 'a' || what !== 'run install') return undefined;
    times += 1;
    if (times === 1) held?.();
    return undefined;
  });
  await u.say('start', {});
  await u.sign();
  await isHeld;
  const hire = await world.dismiss();
  await hire();
  expect(await u.handle.result()).toEqual({ no: u.no, outcome: 'closed' });
  expect(u.site('a')).toMatchObject({ outcome: 'done', attempt: 1 });
});
