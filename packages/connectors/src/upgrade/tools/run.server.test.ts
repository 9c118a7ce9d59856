import { execSync } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { artefactLimits } from '@perennial/domain/delivery/release/rules';
import { expect, onTestFinished, test } from 'vitest';
import { sshdMissing, startSshd } from '../../testing/sshd.ts';
import { journalTarget } from '../journal/open.ts';
import { localShell } from '../shell/local.ts';
import { sshShell } from '../shell/ssh.ts';
import { withShellOf } from '../strict.ts';
import { runTool } from './run.ts';

const { signal } = new AbortController();
const timeoutMs = 60_000;
const planHash = 'a'.repeat(64);

const openSite = (plan, shell = localShell()) => {
  const folder = mkdtempSync(join(tmpdir(), "site o'"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const target = withShellOf(plan, journalTarget(shell, { folder, env: {}, secrets: [] }));
  return {
    sh: (script) => execSync(script, { cwd: folder, encoding: 'utf8' }).trim(),
    step: (run, key = 'step') =>
      target.execute(
        { key, step: { run, timeoutMs }, direction: 'run', planHash, givenAt: 1, env: {} },
        { signal },
      ),
    tool: async (tool, call) =>
      (await runTool({ plan, planHash, target }, { tool, timeoutMs, declared: [], ...call }, signal))[tool],
  };
};

test.each(['false\necho done', 'false | gzip > backup.gz', 'x=$(false; echo a)', '(false; true)'])(
  '%j fails only in version 2',
  async (script) => {
    expect((await openSite({ version: 1 }).step(script)).result).toBe('done');
    expect((await openSite({ version: 2 }).step(script)).result).toBe('failed');
  },
);

test.each([1, 2])(
  'a listing finds added, changed and removed files of any name (version %i)',
  async (version) => {
    const { sh, tool } = openSite({ version, data: { folders: ['-files'], volatile: { files: ['*.tmp'] } } });
    await expect(tool('files', {})).rejects.toThrow('-files');
    sh(
      "mkdir -p real/thumbs; ln -s real ./-files; cd real; for f in 证书 'a  b' 'new\nline' same; do echo 1 > \"$f\"; done",
    );
    expect(await tool('files', { saveAs: 'before' })).toMatchObject({ total: 4, added: 0 });
    sh("cd real; echo 2 > 'a  b'; touch -r same 'a  b'; rm 证书 new*; touch same '$(x)' x.tmp thumbs/1");
    expect(await tool('files', { compareWith: 'before', declared: ['-files/thumbs'] })).toEqual({
      total: 4,
      declared: 1,
      added: 1,
      changed: 1,
      removed: 2,
      paths: ['-files/$(x)', '-files/a  b', '-files/new\\nline', '-files/证书'],
    });
    sh('rm -r real ./-files');
    expect(await tool('files', { compareWith: 'before' })).toMatchObject({ total: 0, removed: 4 });
    await expect(tool('files', { compareWith: 'lost' })).rejects.toThrow('lost');
  },
);

test('a listing includes configuration files, and does not follow excluded links', async () => {
  const { sh, tool } = openSite({ version: 2, data: { folders: ['upload'] } });
  const scope = { files: ['app.conf', 'absent.conf'], excludedLinks: ['upload/[nas]'] };
  sh('mkdir upload nas; ln -s ../nas upload/[nas]; touch app.conf nas/a');
  await tool('files', { ...scope, saveAs: 'before' });
  const compare = () => tool('files', { ...scope, compareWith: 'before', declared: ['app.conf'] });
  sh('rm app.conf nas/a');
  expect(await compare()).toMatchObject({ paths: [], declared: 1, configuration: ['app.conf'] });
  sh('rm upload/*');
  expect(await compare()).toMatchObject({ paths: ['upload/[nas]'] });
});

test.each([1, 2])(
  'a listing compares links, and sets apart what a restore keeps (version %i)',
  async (version) => {
    const { sh, tool } = openSite({ version, data: { folders: ['up'] } });
    const scope = { coveredLinks: ['up/own'], separatesKept: true };
    sh('mkdir up nas own; ln -s ../nas ../own up; touch nas/a nas/b');
    await tool('files', { ...scope, saveAs: 'before' });
    const compare = () => tool('files', { ...scope, compareWith: 'before' });
    sh('mv nas "new  nas"; ln -sfn "../new  nas" up/nas');
    expect(await compare()).toMatchObject({ total: 2, changed: 1, relinked: ['up/nas'] });
    sh('echo 1 | tee up/nas/a up/nas/c own/d; rm up/nas/b');
    expect(await compare()).toMatchObject({
      paths: ['up/nas', 'up/nas/b', 'up/own/d'],
      kept: { count: 2, paths: ['up/nas/a', 'up/nas/c'] },
    });
  },
);

test('a backup to a fixed name keeps both the earlier backup and the discarded data', async () => {
  const { sh, step, tool } = openSite({});
  await step('mkdir b; echo old > b/dump', 'U/1');
  await tool('keepBackup', { key: 'U/1' });
  await step('echo new > b/dump', 'U/2');
  const kept = await tool('keepBackup', { key: 'U/2', restoreKey: 'U/1' });
  expect(await tool('keepBackup', { key: 'U/2', restoreKey: 'U/1' })).toBe(kept);
  expect(sh(`cat b/dump "${kept}/b/dump"`)).toBe('old\nnew');
});

test.skipIf(sshdMissing)(
  'over SSH, an artefact continues after an interruption, and a damaged one never gets its name',
  async () => {
    const { port, user, privateKey, hostKeys, stop } = await startSshd();
    const shell = sshShell({
      host: '127.0.0.1',
      port,
      user,
      key: privateKey,
      hostKey: hostKeys.ed25519,
      allow: ['127.0.0.1'],
    });
    onTestFinished(() => shell.close().then(stop));
    const { partBytes } = artefactLimits;
    const bytes = randomBytes(partBytes + 10);
    const artefact = { name: 'bin/erp 2.tar', sha256: hash('sha256', bytes), bytes: bytes.length };
    const { sh, step, tool } = openSite({ version: 2, artefacts: [artefact] }, shell);
    const send = (offset, part = bytes.subarray(offset, offset + partBytes)) =>
      tool('deliver', { ...artefact, offset, data: part.toString('base64') });
    await send(0);
    expect(await send(partBytes, Buffer.alloc(10))).toEqual({ received: 0, isVerified: false });
    await send(0);
    await send(partBytes, Buffer.alloc(3));
    expect(await tool('deliver', artefact)).toEqual({ received: partBytes + 3, isVerified: false });
    expect((await send(partBytes)).isVerified).toBe(true);
    expect((await step('cd /; sha256sum "$PERENNIAL_ARTEFACTS/bin/erp 2.tar"')).output).toContain(
      artefact.sha256,
    );
    sh('truncate -s 5 .perennial/artefacts/*/bin/*');
    expect(await tool('deliver', artefact)).toEqual({ received: 0, isVerified: false });
    await expect(tool('deliver', { name: '../other' })).rejects.toThrow('not an artefact of the signed plan');
  },
);
