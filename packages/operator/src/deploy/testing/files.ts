import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { onTestFinished } from 'vitest';

export const deployPath = (path: string): string => join(rootOf(), 'deploy', path);

export const readDeployFile = (path: string): string => readFileSync(deployPath(path), 'utf8');

/** Valid values for what an operator fills in. */
export const filledIn = {
  MONGODB_URI: 'mongodb://127.0.0.1/perennial',
  AUDIT_ANCHORS_URI: 'mongodb://127.0.0.1/anchors',
  PERENNIAL_MASTER_KEY: Buffer.alloc(32, 1).toString('base64'),
  AUTH_SECRET: 'a'.repeat(44),
  PROXY_SECRET: 'p'.repeat(44),
  SMTP_URL: 'smtp://127.0.0.1:2525',
  MAIL_FROM: '华信服务台 <desk@huaxin.example>',
};

/** An unconfigured copy of deploy/compose, deleted after the test. */
export const composeCopy = (kernel = '6.12.0', settings: Record<string, string> = {}) => {
  const folder = mkdtempSync(join(tmpdir(), 'compose-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const filter = (path: string): boolean => !/\.(env|pem)$/.test(path);
  cpSync(deployPath('compose'), folder, { recursive: true, filter });
  writeFileSync(join(folder, 'uname'), `#!/bin/sh\necho ${kernel}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}:/usr/bin:/bin`, ...settings };
  const configure = (...args: string[]) =>
    spawnSync(join(folder, 'configure.sh'), args, { encoding: 'utf8', env });
  return { folder, configure };
};
