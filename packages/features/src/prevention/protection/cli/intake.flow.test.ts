/** The commands of prevention against intake itself. The worker's part is played by its use cases. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderWith } from '@perennial/cli/testing/files';
import { serve } from '@perennial/cli/testing/serve';
import { terminal } from '@perennial/cli/testing/terminal';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { followCustomization } from '../../../delivery/customization/actions/follow.ts';
import { openPreventive } from '../../../testing/preventive.ts';
import { endDrill } from '../../drill/actions/end.ts';
import { loadDrill } from '../../drill/actions/run.ts';
import { stepHealthCheck } from '../../health-check/actions/step.ts';
import { runReview } from '../../security-review/actions/run.ts';
import { prepareForDrills } from '../testing/drill-site.ts';

let [t, served, folder] = [];
beforeAll(async () => {
  t = await openPreventive();
  await prepareForDrills(t.world, 'acme-shanghai');
  [served, folder] = [await serve(t.world.app), await folderWith({})];
});
afterAll(async () => {
  await served.close();
  await folder.remove();
  await t.close();
});

/** Runs a command that must succeed. */
const run = async (line, as = 'lei') => {
  const argv = ['--intake', served.url, '--key', t.secretOf(as), ...line.split(' ')];
  const { code, out, err } = await terminal({ cwd: folder.dir })(...argv);
  expect({ line, code, err }).toEqual({ line, code: 0, err: '' });
  expect(out).not.toMatch(/undefined|\[object|NaN/);
  return out;
};
const json = async (line, as?) => JSON.parse(await run(`--json ${line}`, as));
const save = (name, text) => writeFile(join(folder.dir, name), text);
const job = (id) => ({ tenant: 'north', id });
const site = 'acme-shanghai';

test('a backup policy, its evidence, and a drill whose cancellation withdraws its approval', async () => {
  await save('policy.yaml', await run('backup-policy example'));
  await run(`backup-policy set ${site} policy.yaml`);
  await save(
    'backup.json',
    JSON.stringify({ status: 'failed', finishedAt: new Date(t.clock.now), detail: 'disk full' }),
  );
  expect(await run(`backup-policy report ${site} backup.json --exit-code 0`)).toMatch(/T-\d+/);
  expect(await run(`backup-policy show ${site}`)).toContain('disk full');
  expect(await run('backup-policy list')).toContain('bohai-tianjin');

  await t.sign('owen', (await json(`monitor request-signature ${site}`)).approval.no);
  const { no } = await json(`drill request ${site}`);
  const { approval } = await loadDrill(t.deps, job(no));
  await t.store.approvals.request(t.scope, approval, { workflowIdOf: () => approval.workflow.id });
  await t.begin(approval.no);
  expect(await run(`drill show ${no}`)).toContain('批次记录完整');
  expect(await run(`drill list --site ${site}`)).toContain(no);
  expect((await json(`drill show ${no}`)).approval.state).toBe('pending');
  expect((await json(`drill cancel ${no} --reason busy`)).approval.state).toBe('expired');
});

test('a manual drill is recorded and marked', async () => {
  await save('targets.yaml', 'rpo: 24h\nrto: 4h');
  await run(`backup-policy set ${site} targets.yaml --reason manual`);
  for (const { no } of await t.store.drills.allOpen()) await endDrill(t.deps, job(no));
  const ago = (hours) => new Date(t.clock.now - hours * 3_600_000).toISOString();
  const times = `--recovered-to ${ago(3)} --started-at ${ago(2)} --ended-at ${ago(1)}`;
  expect(
    await run(`drill record ${site} --outcome passed --backup tape --evidence counted ${times}`),
  ).toContain('measured nothing');
  expect(await run('drill list')).toContain('(manual)');
});

test('a security review, an incident and advisories in JSON and YAML', async () => {
  await run(`security-review configure ${site}`);
  const { no } = await json(`security-review start ${site}`);
  await runReview(t.deps, async () => ({ outcome: 'ok', rows: [['app'], ['zhang']], evidence: '' }), job(no));
  await run(`security-review confirm ${no} app`, 'owen');
  expect(await run(`security-review revoke ${no} zhang`, 'owen')).toContain(`${no}.accounts.1`);
  expect(await run(`security-review show ${no}`)).toMatch(/zhang.*Revoke/);
  expect(await run('security-review list')).toContain(no);
  const at = new Date(t.clock.now).toISOString();
  expect(
    await run(`security-review incident ${site} --title Leak --description Dump --detected-at ${at}`),
  ).toMatch(/T-\d+/);

  await save('a.json', JSON.stringify({ id: 'A-1', modified: at, aliases: ['CVE-1'] }));
  await save(
    'b.yaml',
    `id: B-1\nmodified: ${at}\naffected:\n- package: {ecosystem: PyPI, name: lib}\n  versions: ['1.10']\n`,
  );
  expect(await json('advisory import a.json b.yaml a.json')).toEqual({ added: 2, updated: 0, unchanged: 1 });
  expect(await run('advisory list')).toContain('B-1');
  expect(await run('advisory show CVE-1')).toContain(site);
});

test('a health check, its plan and a tuning action', async () => {
  await run('health-check plan acme-2026 --every week --day 2');
  await run('health-check plan acme-2026 --hour 3 --reason quieter');
  expect((await json('health-check plans')).items).toMatchObject([{ every: 'week', day: 2, hour: 3 }]);
  const { no } = await json('health-check run acme-2026');
  const runCheck = async () => ({ outcome: 'ok', value: 4_200, rows: [['4200', 'SELECT 1']], evidence: '' });
  while ((await stepHealthCheck({ ...t.deps, runCheck }, job(no))).waitMs !== undefined);
  const { actions } = await json(
    `health-check act ${no} --site ${site} --item slow-queries --kind tuning --before 900`,
  );
  expect(await run(`health-check measure ${no} ${actions[0].no} --after 120`)).toMatch(/900.*120/);
  expect(await run(`health-check show ${no}`)).toContain('4,200 ms');
  expect(await run('health-check list --contract acme-2026')).toContain(no);
});

test('capacity samples and limits', async () => {
  await run(`capacity add ${site} disk --value 410GB --max 500GB`);
  await run(`capacity set ${site} disk --max 1TB --reason resized`);
  expect(await run(`capacity show ${site} disk`)).toMatch(/410 GB\s+1 TB/);
  expect(await run('capacity list')).toContain(site);
});

test('a customization from request to delivery, and a protocol change', async () => {
  const { no } = await json(`customization request --site ${site} --title Label --description UDI`);
  const { estimate } = await json(
    `customization estimate ${no} --hours 1.5 --product erp --due 2026-02-01 --note one`,
  );
  await t.sign('owen', estimate.approval);
  await followCustomization(t.deps, job(no));
  expect(await run(`customization deliver ${no} --note done --works-with ^1.0.0`)).toContain('1.5');
  expect(await run(`customization show ${no}`)).toContain('done');
  const other = await json(`customization request --site ${site} --title Report --description Lots`);
  await run(`customization withdraw ${other.no} --reason later`);
  expect(await run('customization list --state withdrawn')).toContain(other.no);
  const change = '--kind MES --to 2 --risk normal --reason lots --impact pause --rollback-plan back';
  expect(await run(`customization protocol-change ${change}`)).toContain('acme-mes');
});
