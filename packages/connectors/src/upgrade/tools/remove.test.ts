import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeLeftover } from './remove.ts';

const old = 'disk/plant/U-1/backup-1';
const artifacts = { kind: 'artifacts', planHash: 'a'.repeat(64) };

const aSite = (change) => {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'remove test-')));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sh = (script) =>
    execFileSync('sh', ['-e'], {
      cwd,
      input: `BACKUP_FOLDER=disk\n${script}`,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  sh(`for copy in ${old} disk/plant/U-2/backup-1 disk/plant/U-2/safety-copy/backup-2 disk/other/U-1/backup-1; do
      mkdir -p $copy; echo '0  contents' >$copy/SHA256SUMS; touch $copy/started
    done
    touch -d yesterday ${old}/started; mkdir -p .perennial/artefacts/aaaaaaaaaaaa .perennial/listings
    ${change}`);
  const remove = (what, over) =>
    removeLeftover(async (script) => sh(script), {
      tool: 'remove',
      site: 'plant',
      upgrade: 'U-1',
      isDryRun: false,
      what: typeof what === 'string' ? { kind: 'copy', location: `${cwd}/${what}` } : what,
      ...over,
    });
  return { sh, remove };
};
const linked = (path) => `mv ${path} moved; ln -s "$PWD/moved" ${path}`;

test.each([
  ['another site’s copy', '', 'disk/other/U-1/backup-1', /is not in/],
  ['another upgrade’s copy', '', 'disk/plant/U-1/../U-2/backup-1', /is not in/],
  ['a folder that is no copy', '', 'disk/plant/U-1/..', /location/],
  ['a linked copy', linked(old), old, /is a link/],
  ['a linked upgrade folder', linked('disk/plant/U-1'), old, /is a link/],
  ['a linked site folder', linked('disk/plant'), old, /is a link/],
  ['linked artifacts', linked('.perennial/artefacts'), artifacts, /is a link/],
  ['a missing disk', 'mv disk away', old, /mounted/],
  ['a vendor’s own backup', `rm ${old}/SHA256SUMS`, old, /not a built-in/],
  ['the newest complete backup', 'cd disk/plant/U-2; mv backup-1 .partial-x', old, /no newer/],
  ['shared artifacts', 'echo U-1/other/1/a/run >.perennial/1.begun', artifacts, /Another site/],
])('refuses %s', async (_, change, what, reason) => {
  const { sh, remove } = aSite(change);
  const before = sh('find .');
  await expect(remove(what)).rejects.toThrow(reason);
  expect(sh('find .')).toBe(before);
});

test('follows no link inside a copy, and can be repeated', async () => {
  const { sh, remove } = aSite(`ln -s "$PWD/disk/other" ${old}/link`);
  await remove(old, { isDryRun: true });
  expect(sh('ls disk/plant')).toBe('U-1\nU-2\n');
  await remove(old);
  await remove(old);
  await remove('disk/plant/U-2/safety-copy/backup-2', { upgrade: 'U-2' });
  expect(sh('echo disk/*/*/*')).toBe('disk/other/U-1/backup-1 disk/plant/U-2/backup-1\n');
});

test('finishes a removal that was cut off', async () => {
  const { sh, remove } = aSite(`mv ${old} disk/plant/U-1/.removing-backup-1`);
  await remove(old);
  expect(sh('ls disk/plant')).toBe('U-2\n');
});

test('removes the listings of U-1, but not those of U-10', async () => {
  const { sh, remove } = aSite(
    'cd .perennial; echo U-1/plant@scratch/1/a/run >1.begun; touch listings/U-1.before listings/U-10.before',
  );
  await remove({ kind: 'listings' });
  expect(sh('ls .perennial/listings')).toBe('U-10.before\n');
});
