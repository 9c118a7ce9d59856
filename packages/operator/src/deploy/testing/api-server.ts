/** A Kubernetes API server with etcd on loopback. It has no nodes or controllers, so it validates objects and runs nothing. */
import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ensureProgram } from '@perennial/devstack/programs';
import { expect, onTestFinished } from 'vitest';
import { unusedPorts } from './ports.ts';

const start = (program: string, cwd: string, flags: Record<string, string>): void => {
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const child = spawn(program, args, { cwd, env: {}, stdio: 'ignore' });
  onTestFinished(async () => void (child.kill('SIGKILL') && (await once(child, 'exit'))));
};

/** Writes `kubeconfig` into `folder`, and returns a function that sends a request: a POST if it has a body. */
export const startApiServer = async (folder: string) => {
  const [client, peer, port] = await unusedPorts(3);
  const [etcd, server] = [`http://127.0.0.1:${client}`, `https://127.0.0.1:${port}`];
  const [token, ca] = [randomUUID(), join(folder, 'apiserver.crt')];
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(join(folder, 'key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
  writeFileSync(join(folder, 'tokens'), `${token},admin,1,system:masters\n`);
  const kubeconfig = {
    'current-context': 'test',
    'clusters': [{ name: 'test', cluster: { server, 'certificate-authority': ca } }],
    'users': [{ name: 'test', user: { token } }],
    'contexts': [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
  };
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig), { mode: 0o600 });

  const programs = { etcd: await ensureProgram('etcd'), api: await ensureProgram('kubernetes') };
  start(programs.etcd, folder, {
    'listen-client-urls': etcd,
    'advertise-client-urls': etcd,
    'listen-peer-urls': `http://127.0.0.1:${peer}`,
  });
  start(programs.api, folder, {
    'etcd-servers': etcd,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'endpoint-reconciler-type': 'none',
    'secure-port': `${port}`,
    'cert-dir': folder,
    'token-auth-file': 'tokens',
    'service-account-key-file': 'key',
    'service-account-signing-key-file': 'key',
    'service-account-issuer': server,
    'service-cluster-ip-range': '10.96.0.0/16',
  });

  const send = async (path: string, body?: object): Promise<{ status: number; body: string }> => {
    const headers = { 'authorization': `Bearer ${token}`, 'content-type': 'application/json' };
    const sent = request(server + path, { method: body ? 'POST' : 'GET', headers, ca: readFileSync(ca) });
    const [response] = await once(sent.end(JSON.stringify(body)), 'response');
    return { status: response.statusCode, body: await text(response) };
  };
  await expect.poll(() => send('/readyz'), { timeout: 180_000 }).toMatchObject({ status: 200 });
  return send;
};
