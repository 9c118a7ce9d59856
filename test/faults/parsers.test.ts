/** Every damaged file gives a result or a clear refusal, within limits of memory and time. */
import { fork } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { sized, wholeNumber } from '@perennial/testkit/env';
import { expect, onTestFinished, test } from 'vitest';
import type { Job, Outcome } from './parsers/child.ts';
import { mutated } from './parsers/mutate.ts';
import { samples } from './parsers/samples.ts';

const firstSeed = wholeNumber('PROPERTY_SEED', 1);
const runs = wholeNumber('PROPERTY_RUNS', sized(100, 5_000));
/** No input exceeds 200 kB, so only a hang or work that explodes reaches these. */
const limits = { cpuMs: 5_000, hangMs: 60_000, megabytes: 700 };

/** The runtime's own words, which a refusal has only if it wraps a bug. */
const runtimeWords =
  /Cannot (read prop|convert|destructure)|is not (a function|iterable)|out of range|OUT_OF_|Invalid (array|string|typed|time|count|code)|call stack|\b(undefined|NaN)\b/;

const startParser = () => {
  const options = { execArgv: ['--max-old-space-size=512'], serialization: 'advanced', stdio: 'ignore' };
  const child = fork(join(import.meta.dirname, 'parsers/child.ts'), options);
  onTestFinished(() => void child.kill('SIGKILL'));
  const parse = (job: Job): Promise<Outcome | undefined> =>
    new Promise((resolve) => {
      const timer = setTimeout(() => child.kill('SIGKILL'), limits.hangMs);
      const settle = (outcome?: Outcome): void => {
        clearTimeout(timer);
        child.removeAllListeners('message').removeAllListeners('exit');
        resolve(outcome);
      };
      child.once('message', settle).once('exit', () => settle());
      child.send(job);
    });
  return parse;
};

const faultOf = (outcome: Outcome | undefined): string | undefined => {
  if (!outcome) return 'hangs, or runs out of memory';
  const { crash, refusal = '', cpuMs, peakMegabytes } = outcome;
  if (cpuMs > limits.cpuMs) return 'takes too much time';
  if (peakMegabytes > limits.megabytes) return 'takes too much memory';
  return crash?.split('\n', 2).join('') ?? (runtimeWords.test(refusal) ? refusal : undefined);
};

const keep = (bytes: Uint8Array, name: string): string => {
  const folder = join(rootOf(), '.devstack/failures/parsers');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), bytes);
  return join(folder, name);
};

test('a crash, a wrapped bug, a hang and too much work are faults', () => {
  const fine = { cpuMs: 1, peakMegabytes: 90 };
  const outcomes = [
    { ...fine, refusal: 'The file is empty.' },
    { ...fine, crash: 'TypeError: x' },
    { ...fine, refusal: 'Cannot read t.csv: Invalid array length' },
    { ...fine, cpuMs: 9_000 },
    { ...fine, peakMegabytes: 2_000 },
    undefined,
  ];
  expect(outcomes.map((one) => faultOf(one) !== undefined)).toEqual([false, true, true, true, true, true]);
});

test.each(Object.keys(samples))('%s', { timeout: 3_600_000 }, async (target) => {
  const originals = samples[target]();
  let parse = startParser();
  const undamaged = [];
  for (const bytes of originals) undamaged.push(await parse({ target, bytes }));
  expect(undamaged.map(faultOf).filter(Boolean)).toEqual([]);
  // A sample for another reader may be refused.
  expect(undamaged.some(({ refusal }) => refusal === undefined)).toBe(true);

  const faults = new Map<string, string>();
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const bytes = mutated(originals, seed);
    const outcome = await parse({ target, bytes });
    const fault = faultOf(outcome);
    if (fault) faults.set(keep(bytes, `${target.replaceAll(/\W+/g, '-')}-${seed}`), fault.slice(0, 300));
    if (!outcome || outcome.peakMegabytes > limits.megabytes) parse = startParser();
  }
  expect(Object.fromEntries(faults)).toEqual({});
});
