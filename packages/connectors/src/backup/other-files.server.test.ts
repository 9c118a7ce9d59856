import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { expect, onTestFinished, test } from 'vitest';
import { createScriptSite } from '../testing/script-site.ts';

const data = { folders: ['upload'] };
const { backup, restoreCheck, snapshot } = builtInSteps(data);
const home = 'perennial-backups/plant/U-1';
const state = `find upload disk etc -printf '%p %y %m %U %l\\n' -type f -exec md5sum {} + | sort`;

const aSite = async () => {
  const site = await createScriptSite({
    PERENNIAL_FILES: 'etc/app.conf\netc/配置 [1]\netc/link\netc/absent',
    PERENNIAL_LINKS: 'upload/2025\nupload/logo',
    PERENNIAL_EXCLUDED_LINKS: 'upload/[nas]',
  });
  onTestFinished(site.remove);
  await site.must(`umask 022; mkdir -p upload disk/2025 etc nas; echo old | tee disk/{logo,2025/a,2025/b} etc/{app.conf,real,'配置 [1]'} nas/theirs
    chmod 640 etc/*; ln -s real etc/link; ln -s ../disk/{2025,logo} upload; ln -s ../nas 'upload/[nas]'`);
  return site;
};

test.for([
  'echo new | tee etc/{app.conf,link,absent} upload/{logo,2025/a,2025/c}; chmod 666 etc/app.conf; rm etc/配* upload/2025/b',
  'rm etc/link; echo new >etc/link; ln -sf ../nas/theirs etc/app.conf; ln -sfn ../nas upload/2025',
  'rm -r etc upload disk/*',
])('restores configuration files and covered links after: %s', async (damage) => {
  const site = await aSite();
  const before = await site.must(state);
  for (const script of [builtInPrerequisites(data), backup.run, restoreCheck.run, snapshot.run])
    await site.must(script);
  await site.must(`${damage}; echo later >nas/theirs`);
  await site.must(backup.run, { PERENNIAL_SAFETY_COPY: '1' });
  await site.must(snapshot.undo);
  expect(await site.must(state)).toBe(before);
  expect(await site.must(`cat nas/*; ! grep -r theirs ${home}/snapshot-1`)).toBe('later');
});

test('the safety copy holds a folder that the restore replaces, although its link is gone', async () => {
  const site = await aSite();
  await site.must(snapshot.run);
  await site.must('touch upload/2025/late; rm upload/2025');
  await site.must(backup.run, { PERENNIAL_SAFETY_COPY: '1' });
  expect(await site.must(`tar -tf ${home}/safety-copy-1/files-1.tar`)).toContain('late');
});

test.for([
  ['rm etc/app.conf; chmod 555 etc', /cannot replace .*app.conf/],
  ['rm -r disk/2025; ln -s ../nas disk/2025', /leads to another folder/],
])('restores nothing after: %s', async ([damage, reason]) => {
  const site = await aSite();
  await site.must(snapshot.run);
  const before = await site.must(`touch upload/new; ${damage}; ${state}`);
  await expect(site.must(snapshot.undo)).rejects.toThrow(reason);
  expect(await site.must(state)).toBe(before);
});

test('the test restore fails if a linked file comes back changed', async () => {
  const site = await aSite();
  await site.must(backup.run);
  const faultyTar =
    'tar() { command tar "$@" || return; [[ $1$2 != -xf*files-1.tar ]] || echo bad >"$4/a"; }';
  await expect(site.must(`${faultyTar}\n${restoreCheck.run}`)).rejects.toThrow(/a: Contents differ/);
});

test.for([
  ['chmod 0 etc/real', /cannot read .*etc\/real/],
  ['mkdir etc/absent', /is a folder/],
  ['sync() { echo "sync (GNU coreutils) 8.22"; }', /need GNU coreutils 8.24 .* 8.22/],
])('the prerequisites fail after: %s', async ([cause, reason]) => {
  const site = await aSite();
  await expect(site.must(`${cause}\n${builtInPrerequisites(data)}`)).rejects.toThrow(reason);
});
