/** A private SeaweedFS on loopback, with one bucket and no telemetry. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { accepts } from '@perennial/devstack/daemons/probe';
import { randomBase } from '@perennial/devstack/ports';
import { ensureProgram } from '@perennial/devstack/programs';
import type { BucketSettings } from '@perennial/store/platform/attachment/storage-port';

export type TestS3 = {
  settings: BucketSettings;
  /** The options of `perennial storage connect`, which reads `settings.secretAccessKey` from standard input. */
  connectArgs: string[];
  /** The bucket's URL in SeaweedFS's own file API, which needs no signature. */
  filerUrl: string;
  stop(): Promise<void>;
};

const host = '127.0.0.1';
const bucket = 'attachments';
const readyWithinMs = 120_000;

export const startS3 = async (): Promise<TestS3> => {
  const program = await ensureProgram('seaweedfs');
  const dir = mkdtempSync(join(tmpdir(), 'seaweedfs-'));
  const base = await randomBase();
  const ports = { s3: base, filer: base + 100, master: base + 200, volume: base + 300 };
  const [accessKey, secretKey] = ['perennial', randomUUID()];
  const identity = {
    name: 'test',
    credentials: [{ accessKey, secretKey }],
    actions: ['Read', 'Write', 'List'],
  };
  writeFileSync(join(dir, 's3.json'), JSON.stringify({ identities: [identity] }));
  const args = [
    '-logtostderr',
    'server',
    `-dir=${dir}`,
    `-ip=${host}`,
    `-ip.bind=${host}`,
    '-master.telemetry=false',
    '-master.peers=none',
    '-master.volumeSizeLimitMB=256',
    '-volume.max=32',
    '-volume.minFreeSpace=0',
    '-s3',
    '-s3.port.iceberg=0',
    `-s3.config=${join(dir, 's3.json')}`,
    `-s3.localSocket=${join(dir, 's3.sock')}`,
    `-filer.localSocket=${join(dir, 'filer.sock')}`,
    ...Object.entries(ports).flatMap(([name, port]) => [
      `-${name}.port=${port}`,
      `-${name}.port.grpc=${port + 1}`,
    ]),
  ];
  const env = { HOME: dir, AWS_EC2_METADATA_DISABLED: 'true' };
  const server = spawn(program, args, { cwd: dir, env, stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(server, 'exit');
  let log = '';
  server.stderr.on('data', (text: Buffer) => {
    log = `${log}${text}`.slice(-2_000);
  });
  const stop = async (): Promise<void> => {
    server.kill('SIGKILL');
    await exited;
    rmSync(dir, { recursive: true, force: true });
  };
  const filerUrl = `http://${host}:${ports.filer}/buckets/${bucket}`;
  // The first file creates the bucket and its volumes.
  const isReady = async (): Promise<boolean> =>
    (await accepts(ports.s3)) &&
    (await accepts(ports.filer)) &&
    (await fetch(`${filerUrl}/ready`, { method: 'PUT', body: 'ready' })).ok;
  for (const deadline = Date.now() + readyWithinMs; !(await isReady()); await wait(100)) {
    if (server.exitCode === null && Date.now() < deadline) continue;
    await stop();
    throw new Error(`SeaweedFS failed to start:\n${log}`);
  }
  const endpoint = `http://${host}:${ports.s3}`;
  return {
    settings: {
      endpoint,
      region: 'us-east-1',
      bucket,
      prefix: '',
      virtualHost: false,
      accessKeyId: accessKey,
      secretAccessKey: secretKey,
    },
    connectArgs: ['--endpoint', endpoint, '--bucket', bucket, '--access-key-id', accessKey],
    filerUrl,
    stop,
  };
};
