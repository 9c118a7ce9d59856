import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SshLogin } from '@perennial/domain/delivery/upgrade/target/rules';
import { targetContract } from '@perennial/testkit/upgrade/target-contract';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../testing/free-port.ts';
import { ed25519Pair, sshdMissing, sshdTitle, startSshd, type TestSshd } from '../testing/sshd.ts';
import { SiteUnavailable } from './errors.ts';
import { openTarget } from './open-target.ts';

let sshd: TestSshd;
beforeAll(async () => {
  if (!sshdMissing) sshd = await startSshd();
});
afterAll(() => sshd?.stop());

const login = (over: Partial<SshLogin> = {}): SshLogin => ({
  host: '127.0.0.1',
  port: sshd.port,
  user: sshd.user,
  key: 'secret:SSH',
  hostKey: sshd.hostKeys.ed25519,
  ...over,
});

targetContract({
  name: sshdTitle('scripts over SSH'),
  skip: sshdMissing,
  site: async ({ secret, facts }) => {
    const folder = await mkdtemp(join(tmpdir(), 'perennial site '));
    const secrets: Record<string, string> = { 'secret:SSH': sshd.privateKey, 'secret:SITE': secret };
    const host = {
      resolveSecret: async (name: string) => secrets[name] ?? '',
      allow: ['127.0.0.1'],
      folders: [],
    };
    return {
      folder,
      open: () =>
        openTarget(
          { kind: 'script', folder, env: { SITE_SECRET: 'secret:SITE' }, facts, ssh: login() },
          host,
        ),
      close: () => rm(folder, { recursive: true }),
    };
  },
});

describe.skipIf(sshdMissing)(sshdTitle('who is let in, and who is believed'), () => {
  const ask = async (over: Partial<SshLogin>, { allow = ['127.0.0.1'], key = sshd.privateKey } = {}) => {
    const target = await openTarget(
      { kind: 'script', folder: '/tmp', ssh: login(over) },
      { resolveSecret: async () => key, allow, folders: [] },
    );
    try {
      const question = { script: 'echo $SSH_CONNECTION', planHash: '', env: {}, timeoutMs: 30_000 };
      return (await target.ask(question, { signal: AbortSignal.timeout(30_000) })).output;
    } finally {
      await target.close();
    }
  };

  test('each kind of key of the host can be pinned', async () => {
    expect(await ask({})).toContain(`127.0.0.1 ${sshd.port}`);
    expect(await ask({ hostKey: sshd.hostKeys.rsa })).toContain(`127.0.0.1 ${sshd.port}`);
  });

  test('nothing is sent to a host with the wrong key', async () => {
    const refused = ask({ hostKey: ed25519Pair().public });
    await expect(refused).rejects.toThrow(SiteUnavailable);
    await expect(refused).rejects.toThrow(/The ssh-ed25519 key of the host differs from the pinned key\./);
  });

  test('a wrong or invalid key is reported without being echoed', async () => {
    await expect(ask({}, { key: ed25519Pair().private })).rejects.toThrow(/authentication/i);
    const failure = await ask({}, { key: 'hunter2' }).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(SiteUnavailable);
    expect(String(failure)).not.toContain('hunter2');
  });

  test('an invalid key for an unreachable host raises no uncaught error', async () => {
    await expect(ask({ port: await freePort() }, { key: 'hunter2' })).rejects.toThrow(/privateKey/);
  });

  test('an internal host needs an allowlist entry', async () => {
    await expect(ask({}, { allow: [] })).rejects.toThrow(/are not allowed/);
  });

  test('an unreachable host is unavailable, and a later retry connects', async () => {
    await expect(ask({ port: await freePort() })).rejects.toThrow(SiteUnavailable);
    expect(await ask({})).not.toBe('');
  });
});
