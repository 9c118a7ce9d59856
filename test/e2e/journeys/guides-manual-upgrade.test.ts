/** Runs the commands of the guide to an upgrade by hand, as they are printed. */
import { expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { openTeam } from '../guides/team.ts';

test('a site without a connection is upgraded from the command line', { timeout: 900_000 }, async () => {
  const { reader, lead, qa, owner } = await openTeam('manual-upgrade', [
    'acme-shanghai',
    'acme-wuxi',
    'acme-staging',
  ]);
  const site = {
    ring: 'general',
    installed: [{ product: 'erp', version: '8.4.2' }],
    platforms: [{ name: 'postgresql', version: '16.3' }],
    maintenance: {
      weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '24:00' }],
    },
  };
  await reader.write(
    'sites.yaml',
    stringify([
      { ...site, id: 'acme-shanghai', ring: 'canary' },
      { ...site, id: 'acme-wuxi' },
      { ...site, id: 'acme-staging', staging: true },
    ]),
  );
  await lead.shell(`perennial register import sites sites.yaml --reason connect
    perennial release example > release.yaml
    perennial release add release.yaml`);
  const follow = (words, own) => lead.follow('upgrade-by-hand', words, { own });
  await follow('upgrade example');
  await follow('upgrade start');

  /** Does the site's steps, up to the first of the kind `until` or to its end. */
  const doSteps = async (id, until) => {
    let installed = '8.4.2';
    for (;;) {
      const { task, direction } = await vi.waitUntil(
        async () => {
          const tasks = await lead.json(`upgrade task U-1001 --site ${id}`);
          return (tasks.task || ['rolled-back', 'blocked'].includes(tasks.state)) && tasks;
        },
        { timeout: 120_000, interval: 500 },
      );
      if (!task || task.kind === until) return task;
      if (direction === 'rollback') installed = '8.4.2';
      else if (task.title.en.includes('Install')) installed = '8.5.0';
      await reader.write('stock.csv', 'item,lot,quantity\n导管,L1,40\n');
      const rows = '--file stock.csv --fresh';
      const input = {
        version: `--value ${installed}`,
        copy: '--value D:/copy',
        baseline: rows,
        compare: rows,
      };
      await lead.shell(
        `perennial upgrade submit U-1001 --site ${id} --task ${task.number} --result passed ${input[task.kind] ?? ''}`,
      );
    }
  };
  await doSteps('acme-staging');
  for (const signer of [qa, owner]) await signer.sign('U-1001.plan.1');
  const { number } = await doSteps('acme-shanghai', 'baseline');
  expect(await follow('upgrade task')).toContain(`--task ${number} --result passed --file FILE`);
  await reader.write('stock.csv', 'item,lot,quantity\n导管,L1,41\n');
  await follow('upgrade submit', { 17: number });
  expect(await lead.shell('perennial upgrade task U-1001 --site acme-shanghai')).toContain('stock.csv');
  reader.expectAllFollowed();
});
