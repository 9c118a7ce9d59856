/** Runs the commands of the guides to a live cutover and its rollback, as they are printed. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { openTeam } from '../guides/team.ts';
import { startErp } from '../small-team/erp.ts';

test('a live system is cut over, and rolled back with a later write', { timeout: 900_000 }, async () => {
  const erp = await startErp();
  onTestFinished(erp.stop);
  await erp.query(
    'legacy',
    `DROP TABLE t_wl, t_log;
    CREATE TABLE item (id int PRIMARY KEY, name text NOT NULL);
    INSERT INTO item VALUES (1, '导管')`,
  );
  const { reader, lead, qa, owner } = await openTeam('migration', ['acme-shanghai']);
  const follow = (words, options) => lead.follow('live-cutover', words, options);

  await follow('secret put', { input: erp.urlOf('legacy') });
  await lead.shell('perennial secret put NEW', erp.urlOf('successor'));
  await follow('migrate init');
  // A test cannot wait for the notice to users.
  const plan = parse(await readFile(join(reader.cwd, 'plan.yaml'), 'utf8'));
  await reader.write('plan.yaml', stringify({ ...plan, cutover: { ...plan.cutover, countdownMs: '1s' } }));
  await follow('migrate start');
  await reader.hold('huaxin', 'migration', 'M-1001');
  await lead.eventually('migrate show M-1001').toMatchObject({ state: 'paused' });
  await lead.follow('back-up-and-restore', 'migrate resume', { own: { 'M-1004': 'M-1001' } });
  for (const gate of ['load', 'go-no-go'])
    for (const signer of [qa, owner]) await signer.sign(`M-1001.${gate}.1`);
  await expect.poll(() => lead.shell('perennial migrate show M-1001')).toContain('migrate cutover M-1001');
  expect(await follow('migrate show')).toContain('--done backup');
  await follow('migrate cutover');
  await lead.eventually('migrate show M-1001').toMatchObject({ phase: 'hypercare' });
  await follow('migrate prove');

  await erp.query('successor', "INSERT INTO item VALUES (2, '缝合线')");
  await lead.follow('roll-back', 'later-writes');
  await lead.follow('roll-back', 'migrate rollback');
  // Its exit code tells scripts that the migration did not complete.
  await expect(lead.follow('roll-back', 'migrate watch')).rejects.toThrow('has ended: rolled-back');
  expect(await erp.query('legacy', 'SELECT name FROM item ORDER BY id')).toBe('导管\n缝合线');
  reader.expectAllFollowed();
});
