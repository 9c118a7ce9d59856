/** Upgrades of a vendor without a staging site. The live sites log every command that runs in their folders. */

import { existsSync, readlinkSync } from 'node:fs';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { sized } from '@perennial/testkit/env';
import { scratchProcesses } from '@perennial/testkit/scratch-processes';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openWorld } from './data-loss/world.ts';
import { eventually } from './sites/platform.ts';

const release = { product: 'mini', version: '2.0 SP1' };
const product = {
  product: 'mini',
  engine: 'postgresql',
  folders: ['files'],
  commands: {
    version: 'cat VERSION',
    stop: 'echo stop >>log',
    start: 'echo start >>log',
    install: 'echo "$PERENNIAL_TO" >VERSION',
    migrate: 'psql -c "ALTER TABLE stock ADD expiry date"; touch files/index',
  },
  checks: [{ id: 'lots', probe: { kind: 'sql', query: 'SELECT count(*) FROM stock' }, expect: { min: 3 } }],
};
/** The copy has no network but its own loopback. */
const setup = `test ! -e files/broken; test "$(readlink /proc/self/ns/net)" != '${readlinkSync('/proc/self/ns/net')}'`;
const scratch = { copy: ['VERSION'], setup };
const untouched = '1.0.0\nL1\nL1|10\nL2|20\nL3|30';

describe.skipIf(!systemPostgres)('without a staging site', { timeout: 400_000 }, () => {
  const closing = [];
  let world = {};
  const live = (site) =>
    world.sh(site, 'cat VERSION; test ! -e log; ls files; psql -Atc "TABLE stock ORDER BY 1"');
  const isGone = (copy) => !existsSync(copy) && scratchProcesses(`${copy}/`).length === 0;

  const start = async (site, more = {}) => {
    const { call, engineer, sh } = world;
    const plan = {
      version: 2,
      name: site,
      release,
      risk: 'normal',
      reason: 'Second version',
      impact: 'One minute',
      select: { sites: [site] },
      rehearsal: { site, scratch: true },
      waves: [{ name: 'all', take: { rest: true } }],
      ...more,
    };
    const { no } = await call('POST', '/v1/upgrades', { plan }, engineer);
    await call('POST', `/v1/upgrades/${no}/start`, {}, engineer);
    const get = (path = '') => call('GET', `/v1/upgrades/${no}${path}`);
    const reaches = (path, expected) => eventually(() => get(path)).toMatchObject(expected);
    const folder = () => sh(site, `readlink .perennial/scratch-${no} || true`);
    /** Returns the folder of the copy. */
    const allowCopy = async () => {
      await reaches('', { approvals: [{ gate: 'scratch', state: 'pending' }] });
      expect([await folder(), (await get(`/sites/${site}@scratch`)).state]).toEqual(['', 'planned']);
      await world.signAll(`${no}.scratch.1`, world.owner);
      await eventually(folder).not.toBe('');
      return folder();
    };
    return { no, get, reaches, allowCopy };
  };

  beforeAll(async () => {
    world = await openWorld(['r-waived', 'r-local', 'r-agent', 'r-broken'], closing);
    await world.call('POST', '/v1/releases', {
      ...release,
      kind: 'feature',
      title: '第二版',
      notes: '单向迁移',
      from: 'V1',
    });
  }, 400_000);
  afterAll(async () => {
    for (const close of closing.reverse()) await close();
  });

  test("a product that cannot be isolated needs the owner's waiver", async () => {
    const { call, signAll, qa, owner } = world;
    await call('POST', '/v1/products?reason=test', product);
    await expect(start('r-waived')).rejects.toThrow('mayChange');
    const { no, get, reaches } = await start('r-waived', { mayChange: { tables: ['stock'], files: ['*'] } });
    await signAll(`${no}.plan.1`, qa, owner);
    await reaches('', {
      phase: 'approval',
      approvals: [{ state: 'executing' }, { gate: 'waiver', state: 'pending' }],
    });
    expect(await live('r-waived')).toBe(untouched);
    await signAll(`${no}.waiver.1`, owner);
    await reaches('/sites/r-waived', { state: 'done', blockers: [] });
    expect(await get()).not.toHaveProperty('rehearsedMs');
  });

  test.for(sized(['r-local'], ['r-local', 'r-agent']))(
    '%s is rehearsed on a copy, and then upgraded',
    async (site) => {
      const { call, signAll, qa, owner } = world;
      await call('POST', '/v1/products?reason=test', { ...product, scratch });
      const { no, reaches, allowCopy } = await start(site);
      const copy = await allowCopy();
      await reaches(`/sites/${site}@scratch`, {
        state: 'rolled-back',
        blockers: [],
        rollback: { cause: 'rehearsed', verdict: 'passed' },
      });
      await reaches('', { phase: 'approval', blockers: [] });
      expect([await live(site), isGone(copy)]).toEqual([untouched, true]);
      await signAll(`${no}.plan.1`, qa, owner);
      // It passes only if the rehearsal drafted the changes of the copy's tables and files.
      await reaches(`/sites/${site}`, { state: 'done', blockers: [] });
      expect(await world.sh(site, 'cat VERSION')).toBe(release.version);
    },
  );

  test('a blocked copy is removed when it is skipped, made again by a retry, and removed by an abort', async () => {
    const { call, sh } = world;
    await call('POST', '/v1/products?reason=test', { ...product, scratch });
    await sh('r-broken', 'touch files/broken');
    const { no, reaches, allowCopy } = await start('r-broken');
    const first = await allowCopy();
    const isBlocked = () => reaches('/sites/r-broken@scratch', { blockers: [{ step: 'run scratch-start' }] });
    await isBlocked();
    await call('POST', `/v1/upgrades/${no}/sites/r-broken@scratch/skip`, { reason: 'wrong set-up' });
    await reaches('', { blockers: [{ step: 'judgeRehearsal' }] });
    expect(isGone(first)).toBe(true);
    await call('POST', `/v1/upgrades/${no}/retry`, {});
    await isBlocked();
    const second = await sh('r-broken', `readlink .perennial/scratch-${no}`);
    await call('POST', `/v1/upgrades/${no}/abort`, { reason: 'wrong set-up' });
    await reaches('', { state: 'aborted' });
    expect(isGone(second)).toBe(true);
  });
});
