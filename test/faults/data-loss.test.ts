/** Upgrades of an ERP that cannot migrate back, through the API and the CLI. `psql` confirms what they report. */
import { hash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { parseUpgradePlan } from '@perennial/domain/delivery/upgrade/plan/read';
import { sign } from '@perennial/legacy-erp/demo/http';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openWorld } from './data-loss/world.ts';
import { eventually } from './sites/platform.ts';

const { plan } = parseUpgradePlan(readFileSync(join(import.meta.dirname, 'data-loss/plan.yaml'), 'utf8'));
const strictSites = ['s-agent', 's-idle', 's-rows', 's-lines'];
const migration = `#!/bin/sh
psql -c "ALTER TABLE stock ADD expiry date"
printf '\\033[33mWARNING: expiry dates are empty\\033[0m\\n'
[ "$PERENNIAL_SITE" != s-rows ] || { psql -c "UPDATE stock SET qty = 0"; rm files/L1; }`;
const artefacts = { 'migrate.sh': migration, 'mini.tar': randomBytes(4_500_000) };
const original = 'L1|10\nL2|20\nL3|30';

describe.skipIf(!systemPostgres)('a migration that cannot be undone', { timeout: 400_000 }, () => {
  const closing = [];
  let world = {};
  const stock = (site) => world.sh(site, 'psql -Atc "TABLE stock ORDER BY 1"');
  const addLot = (site, lot) => world.sh(site, `psql -c "INSERT INTO stock VALUES ('${lot}', 1)"`);

  beforeAll(async () => {
    world = await openWorld(['m-stg', ...plan.select.sites, ...strictSites], closing);
    await world.call('POST', '/v1/releases', {
      ...plan.release,
      kind: 'feature',
      title: { zh: '第二版', en: 'Second version' },
      notes: { zh: '单向迁移', en: 'One-way migration' },
      from: '1.0.0',
      migrations: [{ id: 'schema', title: 'Adds a column', reversible: false }],
      artefacts: Object.entries(artefacts).map(([name, bytes]) => ({ name, sha256: hash('sha256', bytes) })),
    });
  }, 400_000);
  afterAll(async () => {
    for (const close of closing.reverse()) await close();
  });

  test('with the vendor’s own backup to a fixed name', async () => {
    const { sh, cli, signAll, lead, owner } = world;
    // The site falls ill as soon as its users are back.
    const drain = {
      ...plan.recipe.drain,
      undo: 'rm closed; [ "$PERENNIAL_SITE $(cat VERSION)" != "m-soak 2.0.0" ] || touch sick',
    };
    const { no, get, reaches, rollBack } = await world.start({
      ...plan,
      recipe: { ...plan.recipe, drain },
      soakMs: '1s',
    });
    const accept = async (site, finding, reason) => {
      await reaches(site, { blockers: [{ finding }] });
      await cli('upgrade', 'accept', no, '--site', site, '--finding', finding, '--reason', reason);
    };
    await Promise.all(plan.select.sites.map((id) => accept(id, 'site.copyMethod', 'saved by hand')));
    for (const id of ['m-rows', 'm-hang', 'm-noop']) {
      await accept(id, 'site.copy', 'nobody was online');
      await reaches(id, { state: 'rolled-back', rollback: { verdict: 'passed' } });
      expect(await stock(id)).toBe(original);
    }
    expect(await cli('upgrade', 'show', no, '--site', 'm-rows')).toMatch(/stock-by-lot: .*L2.*L3/s);
    expect(await sh('m-hang', 'grep -lszx PERENNIAL_SITE=m-hang /proc/[0-9]*/environ || true')).toBe('');

    await reaches('m-soak', { state: 'blocked' });
    await addLot('m-soak', 'L4');
    await rollBack('--site', 'm-soak');
    const approval = `${no}.rollback-m-soak.1`;
    const loss = {
      tables: [{ name: 'stock', before: 3, now: 4, written: 1 }],
      unknown: [expect.stringContaining('files')],
    };
    await reaches('m-soak', { heldRollback: { approval, loss } });
    expect(await cli('upgrade', 'show', no)).toMatch(
      /Rows in stock: 1 added.*fix forward.*keep the new version/s,
    );
    await signAll(approval, lead);
    await sh('m-soak', 'test ! -e closed');
    await addLot('m-soak', 'L5');
    await signAll(approval, owner);
    // The backup step writes to a fixed name, so it must not run again.
    await reaches('m-soak', { blockers: [{ finding: 'site.copy' }] });
    expect(await stock('m-soak')).toMatch(/L4.*L5/s);
    await accept('m-soak', 'site.copy', 'saved to /mnt');
    await reaches('m-soak', { state: 'rolled-back' });
    expect(await stock('m-soak')).toBe(original);
    const { losses } = await get('/report');
    expect(losses).toMatchObject([{ site: 'm-soak', approval, tables: [{ now: 5, written: 2 }] }]);
    expect(await sh('m-soak', 'zcat backup.sql.gz')).not.toContain('L4\t');
    expect(await cli('upgrade', 'report', no)).toMatch(
      /1 discarded users’ writes.*m-soak continued .* without a safety copy.*saved to \/mnt/s,
    );
  });

  test('with built-in backups, delivered scripts and no invariants', async () => {
    const { sh, cli, call, home, signAll, lead } = world;
    const path = `/v1/releases/mini@2.0.0/artefacts?bytes=5&sha256=${hash('sha256', migration)}`;
    await expect(call('POST', path, 'other')).rejects.toThrow('does not have the SHA-256');
    for (const [name, bytes] of Object.entries(artefacts)) writeFileSync(join(home, name), bytes);
    await cli('release', 'upload', 'mini@2.0.0', ...Object.keys(artefacts));
    const run = '"$PERENNIAL_ARTEFACTS/migrate.sh"\n[ "$PERENNIAL_SITE" != s-lines ] | cat\necho finished';
    const { no, get, site, reaches, rollBack } = await world.start({
      ...plan,
      select: { sites: strictSites },
      data: { engine: 'postgresql', folders: ['files'] },
      recipe: {
        drain: plan.recipe.drain,
        apply: plan.recipe.apply,
        migrate: [{ id: 'schema', run, timeoutMs: '2m' }],
      },
      invariants: [],
      soakMs: undefined,
    });
    const { warnings } = await get();
    expect(warnings.mayChange).toEqual({ tables: [], columns: ['stock.expiry'], files: [], objects: [] });
    expect(warnings.items.map(({ message }) => message)).toContain(
      'The rehearsal’s step schema reported: WARNING: expiry dates are empty',
    );
    await eventually(() => get()).toMatchObject({ state: 'closed', sites: { 'done': 2, 'rolled-back': 2 } });
    expect((await site('s-rows')).rollback.reason).toMatch(/columns: qty.*1 removed \(files\/L1\)/s);
    expect((await site('s-lines')).rollback.reason).toContain('exited with code 1');

    expect(await cli('upgrade', 'show', no, '--site', 's-rows')).toMatch(
      /Safety copy of s-rows.*safety-copy-2/,
    );
    expect((await site('s-agent')).steps.find(({ id }) => id === 'site.identity').evidence).toMatch(
      /same database.*scripts, DATABASE_URL/,
    );

    await addLot('s-agent', 'L4');
    await sh('s-agent', 'echo scan > files/L4');
    await rollBack();
    await reaches('s-idle', { state: 'rolled-back' });
    const loss = { tables: [{ written: 1 }], files: { added: 1, paths: ['files/L4'] }, unknown: [] };
    await reaches('s-agent', { heldRollback: { loss } });
    await cli('upgrade', 'keep', no, '--site', 's-agent', '--reason', 'tuned');
    await eventually(() => get()).toMatchObject({ sites: { done: 1, open: 0 } });
    await rollBack();
    const approval = `${no}.rollback-s-agent.2`;
    await signAll(approval);
    await sign(lead, approval, { purpose: 'break-glass', reason: 'production has stopped' });
    await reaches('s-agent', { state: 'rolled-back' });
    for (const id of strictSites)
      expect([await stock(id), await sh(id, 'ls files')]).toEqual([original, 'L1']);
    const { losses, rollbacks } = await get('/report');
    expect([losses, rollbacks]).toMatchObject([[loss], { attempted: 4, verified: 4 }]);
    expect(
      await sh('s-agent', `cd ${losses[0].backup}; pg_restore -f - database.dump; tar tf files-*.tar`),
    ).toMatch(/L4\t1.*\/L4/s);
  });
});
