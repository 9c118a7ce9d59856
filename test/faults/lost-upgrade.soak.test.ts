/** An upgrade, a wave or a site loses its workflow during the migrate step. The sites' own files show what ran. */
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { workflowFaults } from '@perennial/testkit/flow/workflow-faults';
import { Client, Connection } from '@temporalio/client';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { openWorld } from './data-loss/world.ts';

const cases = [
  ['site', 'cancelled', 'nothing'],
  ['site', 'terminated', 'retry'],
  ['site', 'terminated', 'abort'],
  ['site', 'reset', 'retry'],
  ['site', 'stuck', 'abort'],
  ['wave', 'cancelled', 'nothing'],
  ['wave', 'terminated', 'retry'],
  ['wave', 'reset', 'abort'],
  ['wave', 'stuck', 'retry'],
  ['upgrade', 'cancelled', 'nothing'],
  ['upgrade', 'terminated', 'abort'],
  ['upgrade', 'reset', 'retry'],
  ['upgrade', 'stuck', 'abort'],
  ['upgrade wave site', 'deleted', 'abort'],
  ['upgrade wave site', 'deleted', 'retry'],
].map(([victims, fault, decision], i) => ({
  victims,
  fault,
  decision,
  site: `c${i}-live`,
  staging: `c${i}-stg`,
}));

const release = { product: 'mini', version: '2.0.0' };
const step = (id: string, run: string, undo: string) => ({
  id,
  timeoutMs: '10m',
  run: `echo ${id} >> log; ${run}`,
  undo: `echo undo-${id} >> log; ${undo}`,
});
const planFor = (site: string, staging: string) => ({
  version: 2,
  name: site,
  release,
  risk: 'normal',
  reason: 'Second version',
  impact: 'One minute',
  select: { sites: [site] },
  rehearsal: { site: staging },
  waves: [{ name: 'all', take: { rest: true } }],
  recipe: {
    backup: { id: 'backup', run: 'cp VERSION backup', timeoutMs: '2m' },
    restoreCheck: { id: 'restore-check', run: 'test -s backup', timeoutMs: '2m' },
    drain: step('close', 'touch closed', 'rm closed'),
    apply: [step('install', 'echo "$PERENNIAL_TO" > VERSION', 'echo "$PERENNIAL_FROM" > VERSION')],
    migrate: [
      step('index', 'psql -c "CREATE INDEX by_qty ON stock (qty)"', 'psql -c "DROP INDEX by_qty"'),
      step('convert', 'while test -e hold; do sleep 1; done', 'true'),
    ],
  },
  checks: [{ id: 'answers', probe: { kind: 'command', run: 'echo ok' }, expect: { equals: 'ok' } }],
  safetyCopy: { onFailure: 'restore', waitMs: '1s' },
  regression: [],
  invariants: [{ id: 'total', probe: { kind: 'sql', query: 'SELECT sum(qty) FROM stock' } }],
});

const forward = ['close', 'install', 'index', 'convert'];
const upgraded = [...forward, 'undo-close'];
const undone = [...forward, ...forward.toReversed().map((id) => `undo-${id}`)];
const until = (check: () => Promise<unknown>) => vi.waitFor(check, { timeout: 200_000, interval: 1_000 });

describe.skipIf(!systemPostgres)('a lost workflow', { timeout: 900_000 }, () => {
  const closing = [];
  let world = {};
  let client: Client;
  /** A passkey's counter must not go backwards, so people sign one approval at a time. */
  let signing = Promise.resolve();

  beforeAll(async () => {
    world = await openWorld(
      [...cases.flatMap(({ site, staging }) => [site, staging]), 'r-live', 'r-stg'],
      closing,
    );
    const connection = await Connection.connect({ address: world.ready.temporal });
    closing.push(() => connection.close());
    client = new Client({ connection, namespace: world.ready.namespace });
    await world.call('POST', '/v1/releases', {
      ...release,
      kind: 'feature',
      title: { zh: '第二版', en: 'Second version' },
      notes: { zh: '新增索引', en: 'Adds an index' },
      from: '1.0.0',
    });
  }, 400_000);
  afterAll(async () => {
    for (const close of closing.reverse()) await close();
  });

  test.concurrent('an upgrade that is lost with its rehearsal is aborted at once', async () => {
    const { call, sh, engineer } = world;
    await sh('r-stg', 'touch hold');
    const { no } = await call('POST', '/v1/upgrades', { plan: planFor('r-live', 'r-stg') }, engineer);
    const path = `/v1/upgrades/${no}`;
    await call('POST', `${path}/start`, {}, engineer);
    await until(() => sh('r-stg', 'grep convert log'));
    for (const id of [`upgrade/demo-vendor/${no}`, `site-upgrade/demo-vendor/${no}/r-stg`])
      await workflowFaults.terminated(client, id);
    await call('POST', `${path}/abort`, { reason: 'lost' });
    await sh('r-stg', 'rm hold');
    await until(async () => expect(await call('GET', path)).toMatchObject({ state: 'aborted' }));
    expect(await sh('r-stg', 'cat log')).toBe(undone.join('\n'));
  });

  test.concurrent.each(cases)(
    '$victims $fault, then $decision',
    async ({ victims, fault, decision, site, staging }) => {
      const { call, cli, sh, engineer, qa, owner, signAll } = world;
      await sh(site, 'touch hold log');
      const { no } = await call('POST', '/v1/upgrades', { plan: planFor(site, staging) }, engineer);
      const path = `/v1/upgrades/${no}`;
      const reaches = (part: string, expected: object) =>
        until(async () => expect(await call('GET', path + part)).toMatchObject(expected));
      const log = async (of: string) => (await sh(of, 'cat log')).split('\n');
      await call('POST', `${path}/start`, {}, engineer);
      await reaches('', { phase: 'approval', blockers: [] });
      signing = signing.then(() => signAll(`${no}.plan.1`, qa, owner));
      await signing;
      await until(async () => expect(await log(site)).toEqual(forward));

      const ids = {
        upgrade: `upgrade/demo-vendor/${no}`,
        wave: `wave/demo-vendor/${no}/1`,
        site: `site-upgrade/demo-vendor/${no}/${site}`,
      };
      await Promise.all(victims.split(' ').map((victim) => workflowFaults[fault](client, ids[victim])));
      if (decision !== 'nothing') {
        const blocked = [
          ...(victims.includes('site') ? [`/sites/${site}`] : []),
          ...(victims === 'site' ? [] : ['']),
        ];
        for (const part of blocked) await reaches(part, { state: 'blocked' });
        if (decision === 'abort') await cli('upgrade', 'abort', no, '--reason', 'lost', '--wait', '60');
        else for (const part of blocked) await call('POST', `${path}${part}/retry`, {});
      }
      if (decision !== 'retry') await reaches(`/sites/${site}`, { state: 'rolling-back' });
      await sh(site, 'rm hold');

      const isUpgraded = decision === 'retry';
      await reaches(`/sites/${site}`, { state: isUpgraded ? 'done' : 'rolled-back', blockers: [] });
      const isWaveStopped = victims === 'site' && fault === 'cancelled';
      if (isWaveStopped)
        await reaches('', { state: 'blocked', blockers: [{ reason: `${site}: Cancelled in Temporal.` }] });
      else await reaches('', { state: isUpgraded ? 'closed' : 'aborted', sites: { open: 0 } });
      expect([await log(site), await log(staging)]).toEqual(
        isUpgraded ? [upgraded, [...undone, ...upgraded]] : [undone, undone],
      );
      expect(await sh(site, `psql -Atc "SELECT to_regclass('by_qty')"`)).toBe(isUpgraded ? 'by_qty' : '');
    },
  );
});
