/** Runs the commands of the guides that connect an ERP, upgrade a site and roll it back, as they are printed. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { commands } from '../first-upgrade/world.ts';
import { openReader } from '../guides/reader.ts';
import { staffTeam } from '../guides/team.ts';
import { startErp } from '../small-team/erp.ts';

const maintenance = {
  weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '24:00' }],
};

const connect = async (erp, { write }, { lead, owner }) => {
  const follow = (words, options) => lead.follow('connect-your-erp', words, options);
  const migrate = 'tar -xzOf "$PERENNIAL_ARTEFACTS"/*.tgz | psql -v ON_ERROR_STOP=1 "$DATABASE_URL"';
  await write(
    'product.yaml',
    stringify({
      product: 'erp',
      engine: 'postgresql',
      folders: ['attachments'],
      commands: { ...commands, migrate },
      monitors: [{ id: 'web', name: 'ERP', probe: { how: 'http', url: 'site:/login' } }],
      drill: { checks: [{ id: 'lots', name: 'Stock exists', query: 'SELECT count(*) > 0 FROM stock' }] },
    }),
  );
  await follow('product apply');

  await follow('secret put SUZHOU', { input: erp.urlOf('production') });
  await follow('secret put SUZHOU_READ', { input: erp.readerOf('production') });
  await lead.shell('perennial secret put STAGING', erp.urlOf('staging'));
  const site = (id, folder, fields) => ({
    id,
    installed: [{ product: 'erp', version: '8.1' }],
    url: erp.url,
    maintenance,
    target: { kind: 'script', folder: erp.folderOf(folder) },
    ...fields,
  });
  await write(
    'sites.yaml',
    stringify([
      site('suzhou', 'production', { connection: 'secret:SUZHOU', readOnlyConnection: 'secret:SUZHOU_READ' }),
      site('staging', 'staging', { connection: 'secret:STAGING', staging: true }),
    ]),
  );
  await follow('register import');

  expect(await follow('site test')).toMatch(/0 failed, [1-9] not tried/);
  expect(await follow('request-signature suzhou')).toContain('CS-1001.checks.1');
  await owner.follow('connect-your-erp', 'approve', { input: await owner.credentials() });
  expect(await follow('site test')).toContain('0 failed, 0 not tried');
};

const drill = async (erp, { write }, { lead, owner }) => {
  const follow = (words) => lead.follow('connect-your-erp', words, { own: { wuxi: 'suzhou' } });
  await lead.shell(`tar -cf ${erp.home}/files.tar -C ${erp.folderOf('production')} attachments`);
  const restore = { kind: 'pg_dump', files: erp.dump, attachments: `${erp.home}/files.tar` };
  await write(
    'policy.yaml',
    stringify({ rpo: '24h', rto: '4h', encrypted: false, drill: { restore, scratch: erp.scratch } }),
  );
  await follow('backup-policy set');
  await owner.sign(/CS-\S+checks\S+/.exec(await follow('request-signature'))[0]);
  await follow('drill request');
  await owner.sign('DR-1001.restore.1');
  await lead.eventually('approvals show DR-1001.report.1').toMatchObject({ state: 'pending' });
  expect(await follow('drill list')).toContain('DR-1001');
};

const upgrade = async (erp, { write, hold }, { lead, qa, owner }) => {
  await write('8.3.sql', 'UPDATE stock SET quantity = quantity + 1');
  await lead.shell('tar -czf erp-8.3.tgz 8.3.sql');
  await lead.follow('upgrade-a-site', 'upgrade new');
  await hold('huaxin', 'upgrade', 'U-1001');
  await lead.eventually('upgrade show U-1001').toMatchObject({ state: 'paused' });
  await lead.follow('back-up-and-restore', 'upgrade resume', { own: { 'U-1002': 'U-1001' } });
  for (const signer of [qa, owner]) await signer.sign('U-1001.plan.1');
  await lead.eventually('upgrade show U-1001').toMatchObject({ state: 'closed' });
  expect(await erp.versionOf('production')).toBe('8.3');
};

const rollBack = async (erp, { cwd }, { lead, owner }) => {
  await erp.query('production', "INSERT INTO stock VALUES ('L5', 9, 9)");
  await writeFile(join(erp.folderOf('production'), 'attachments/later.txt'), 'L5');
  await lead.follow('roll-back', 'upgrade rollback');
  for (const signer of [lead, owner]) await signer.sign('U-1001.rollback-suzhou.1');
  await lead.eventually('upgrade show U-1001 --site suzhou').toMatchObject({ state: 'rolled-back' });
  expect(await erp.query('production', 'SELECT count(*) FROM stock')).toBe('4');

  const report = await lead.shell('perennial upgrade report U-1001');
  const own = { COPY: /\/\S+safety\S*/.exec(report)[0] };
  const { hostname, port, username, password } = new URL(erp.urlOf('production'));
  const server = `export PGHOST=${hostname} PGPORT=${port} PGUSER=${username} PGPASSWORD=${password}`;
  await lead.follow('roll-back', 'pg_restore', { own: { ...own, createdb: `${server}; createdb` } });
  expect(
    await lead.shell(`${server}; psql -XAtc "SELECT quantity FROM stock WHERE lot = 'L5'" discarded`),
  ).toBe('9\n');
  await lead.follow('roll-back', 'tar -xf', { own });
  expect(await readFile(join(cwd, 'discarded/later.txt'), 'utf8')).toBe('L5');
};

test('a site is connected, drilled, upgraded and rolled back', { timeout: 1_200_000 }, async () => {
  const erp = await startErp();
  onTestFinished(erp.stop);
  for (const name of ['production', 'staging']) await mkdir(join(erp.folderOf(name), 'attachments'));
  const reader = await openReader('upgrade', {
    PERENNIAL_SITE_FOLDERS: erp.home,
    PERENNIAL_SITE_ALLOW: erp.hosts.join(),
  });
  const { admin } = reader;
  await reader.found(await admin.follow('upgrade-a-site', 'init'), 'you@example.com');
  await admin.follow('upgrade-a-site', 'login', { input: await admin.credentials() });
  const team = await staffTeam(reader, ['suzhou', 'staging']);
  await connect(erp, reader, team);
  await drill(erp, reader, team);
  expect(await admin.follow('upgrade-a-site', 'upgrade setup')).toContain('[x] Production site');
  await upgrade(erp, reader, team);
  await rollBack(erp, reader, team);
  reader.expectAllFollowed();
});
