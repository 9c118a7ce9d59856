import { expect, test } from 'vitest';
import { faultsOf } from '../../../input/faults.ts';
import { targetRef } from './schema.ts';

const ssh = {
  host: 'erp.acme.local',
  user: 'perennial',
  key: 'secret:ACME_SSH',
  hostKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl',
};

test.each<[string, object]>([
  ['a folder of the worker’s host', { kind: 'script', folder: '/srv/erp' }],
  ['a host by SSH', { kind: 'script', folder: '/srv/erp', env: { DB: 'secret:ACME_DB', PORT: '80' }, ssh }],
  ['an agent', { kind: 'agent', id: 'acme-shanghai' }],
  [
    'a project of Compose',
    { kind: 'compose', folder: '/srv/erp', project: 'erp', file: 'compose.yaml', ssh },
  ],
])('%s', (_, target) => {
  expect(targetRef.parse(target)).toEqual(target);
});

test.each<[string, object, string]>([
  ['another kind', { kind: 'ftp' }, '/kind'],
  ['a relative folder', { kind: 'script', folder: 'srv/erp' }, '/folder'],
  ['the root', { kind: 'script', folder: '/' }, '/folder'],
  ['a way up', { kind: 'script', folder: '/srv/../etc' }, '/folder'],
  ['a password in clear', { kind: 'script', folder: '/srv', ssh: { ...ssh, key: 'hunter2' } }, '/ssh/key'],
  ['a fingerprint', { kind: 'script', folder: '/srv', ssh: { ...ssh, hostKey: 'SHA256:x' } }, '/ssh/hostKey'],
  ['no host key', { kind: 'script', folder: '/srv', ssh: { ...ssh, hostKey: undefined } }, '/ssh/hostKey'],
  [
    'a variable of ours',
    { kind: 'script', folder: '/srv', env: { PERENNIAL_SITE: 'x' } },
    '/env/PERENNIAL_SITE',
  ],
  ['an unknown field', { kind: 'agent', id: 'a', folder: '/srv' }, '/folder'],
])('%s is refused where it stands', (_, target, path) => {
  const parsed = targetRef.safeParse(target, { reportInput: true });
  expect(parsed.error && faultsOf(parsed.error).map((fault) => fault.path)).toContain(path);
  expect(JSON.stringify(parsed.error?.issues.map(({ message }) => message))).not.toContain('hunter2');
});
