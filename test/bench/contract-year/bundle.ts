/** A year's bundle with 1 GB of random bytes as change evidence, against `tar czf` of the same files. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { firstYearOf } from '@perennial/devstack/demo/year/mark';
import { withPast } from '@perennial/devstack/demo/year/past';
import { rootOf } from '@perennial/devstack/here';
import type { Ready } from '@perennial/devstack/ready';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import type { Part } from '../part.ts';
import { peakMb } from '../usage.ts';

const [files, fileBytes] = [200, 5_000_000];

const seconds = async (program: string, ...args: string[]): Promise<number> => {
  const began = performance.now();
  await promisify(execFile)(program, args);
  return (performance.now() - began) / 1_000;
};

/** Returns the id of the year. */
const addEvidence = async ({ mongodb, intake, keys }: Ready): Promise<string> => {
  let year = '';
  await withPast({ uri: mongodb, contract: 'acme-service', until: Date.now() }, async (past) => {
    year = firstYearOf(past).id;
    for (let i = 0; i < files; i += 1) {
      const { sha256 } = await past.store.attachments.put(past.scope, {
        bytes: randomBytes(fileBytes),
        type: 'application/pdf',
        name: 'scan.pdf',
      });
      const response = await fetch(`${intake}/v1/changes`, {
        method: 'POST',
        headers: { 'authorization': `Bearer ${keys?.lead}`, 'content-type': 'application/json' },
        body: JSON.stringify({
          title: `Change ${i}`,
          reason: 'expiry',
          impact: 'picking',
          rollbackPlan: 'set it back',
          kind: 'configuration',
          risk: 'normal',
          sites: ['acme-shanghai'],
          evidence: [{ what: 'trial', result: 'fine', attachments: [sha256] }],
        }),
      });
      const text = await response.text();
      if (!response.ok) throw new Error(text);
    }
  });
  return year;
};

export const bundle: Part<unknown> = async (_, reps, say) => {
  const stack = await startStack({
    services: ['intake', 'reporting'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error', WATCHDOG: 'off' },
    seed: (addresses) =>
      seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
  });
  const dir = mkdtempSync(join(tmpdir(), 'perennial-bundle-'));
  try {
    const [{ intake, keys }, pid, year] = [stack.ready, stack.pids().intake, await addEvidence(stack.ready)];
    const [archive, folder] = [join(dir, 'year.tar.gz'), join(dir, 'year')];
    const cli = [
      join(rootOf(), 'packages/cli/bin/perennial.mjs'),
      '--intake',
      intake ?? '',
      '--key',
      keys?.lead ?? '',
    ];
    mkdirSync(folder);
    // Resets Linux's peak resident size.
    writeFileSync(`/proc/${pid}/clear_refs`, '5');
    const before = peakMb(pid);
    const [ratios, checks]: [number[], number[]] = [[], []];
    for (let rep = 0; rep < reps; rep += 1) {
      const ours = await seconds(process.execPath, ...cli, 'year', 'export', year, '--out', archive);
      await seconds('tar', '-xzf', archive, '-C', folder);
      checks.push(await seconds('python3', join(folder, 'verify.py')));
      const bare = await seconds('tar', '-czf', archive, '-C', folder, '.');
      say(`bundle ${rep + 1}/${reps}: ${ours.toFixed(1)} s, tar ${bare.toFixed(1)} s`);
      ratios.push(ours / bare);
    }
    return [
      resultOf('bundle_against_tar', ratios, 'x', { op: '<=', target: 1.5 }),
      resultOf('bundle_memory', [peakMb(pid)], 'MB', { op: '<', target: 300 }),
      resultOf('bundle_memory_before', [before], 'MB'),
      resultOf('bundle_verification', checks, 's', { op: '<=', target: 60 }),
    ];
  } finally {
    rmSync(dir, { recursive: true });
    await stack.stop();
  }
};
