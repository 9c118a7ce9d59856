/** Imports tickets with the CLI and searches them over HTTP, at a tenth of the size and at the full size. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { rootOf } from '@perennial/devstack/here';
import { percentile, percentileOf, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import type { Measured, Say } from '../part.ts';
import { residentMb } from '../usage.ts';
import { passages, queriesOf, ticketsBetween, writeTickets } from './corpus.ts';

type Found = { items: { no: string; title: string }[]; indexing?: true };

const call = async <T>(
  { ready }: TestStack,
  as: 'lead' | 'customer',
  path: string,
  body?: object,
): Promise<T> => {
  const response = await fetch(`${ready.intake}${path}`, {
    headers: { 'Authorization': `Bearer ${ready.keys?.[as]}`, 'Content-Type': 'application/json' },
    ...(body ? { method: 'POST', body: JSON.stringify(body) } : {}),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} returned ${response.status}: ${text.slice(0, 400)}`);
  return JSON.parse(text);
};

const find = (stack: TestStack, q: string, as: 'lead' | 'customer' = 'lead'): Promise<Found> =>
  call(stack, as, `/v1/search?q=${encodeURIComponent(q)}`);

/** Returns the seconds until the command ended and until all was indexed, and the peak memory of each process in MB. */
const importTickets = async (stack: TestStack, tickets: Iterable<object>) => {
  const path = join(stack.dir, 'tickets.ndjson');
  await writeTickets(path, tickets);
  const began = performance.now();
  const connection = ['--intake', stack.ready.intake, '--key', stack.ready.keys?.lead ?? ''];
  const bin = join(rootOf(), 'packages/cli/bin/perennial.mjs');
  const cli = spawn(process.execPath, [bin, 'import', 'tickets', path, ...connection], {
    stdio: ['ignore', 2, 2],
  });
  const exited = once(cli, 'exit');
  const peaks = { cli: 0, intake: 0 };
  while (cli.exitCode === null && cli.signalCode === null) {
    // A process that has just ended has no figures.
    peaks.cli = Math.max(peaks.cli, residentMb(cli.pid) || 0);
    peaks.intake = Math.max(peaks.intake, residentMb(stack.pids().intake));
    await Promise.race([wait(250), exited]);
  }
  if (cli.exitCode !== 0) throw new Error(`the import exited with ${cli.exitCode}`);
  const importedS = (performance.now() - began) / 1_000;
  while ((await find(stack, 'x')).indexing) await wait(100);
  return { importedS, indexedS: (performance.now() - began) / 1_000, ...peaks };
};

/** Only the passages are in the store at this point. */
const retrieval = async (stack: TestStack): Promise<Result[]> => {
  const shared = {
    source: 'passages',
    state: 'closed',
    site: 'acme-shanghai',
    module: 'inventory',
    openedAt: '2019-01-01T00:00:00Z',
  };
  await importTickets(
    stack,
    passages.map(({ title, text }, i) => ({ ...shared, id: `P${i}`, title, description: text })),
  );
  const ranks: number[] = [];
  for (const { title, question } of passages)
    ranks.push((await find(stack, question)).items.findIndex((hit) => hit.title === title));
  const within = (count: number): number[] => [
    (100 * ranks.filter((rank) => rank >= 0 && rank < count).length) / ranks.length,
  ];
  return [resultOf('paraphrase_first', within(1), '%'), resultOf('paraphrase_first_five', within(5), '%')];
};

const searchTimes = async (
  stack: TestStack,
  as: 'lead' | 'customer',
  rounds: number[],
  tickets: number,
): Promise<number[][]> => {
  const runs: number[][] = [];
  for (const round of rounds) {
    const took: number[] = [];
    for (const q of queriesOf(round, tickets)) {
      const began = performance.now();
      await find(stack, q, as);
      took.push(performance.now() - began);
    }
    runs.push(took);
  }
  return runs;
};

/** From sending a message on an open ticket until a search finds it. */
const findableAfter = async (stack: TestStack, count: number): Promise<number[]> => {
  const { no } = await call<{ no: string }>(stack, 'lead', '/v1/tickets', {
    title: 'Picking list empty',
    description: 'Since 08:40',
    site: 'acme-shanghai',
    module: 'inventory',
    impact: 'user',
    urgency: 'low',
    requester: { name: 'Wang Fang' },
  });
  await call(stack, 'lead', `/v1/tickets/${no}/acknowledge`, {});
  const took: number[] = [];
  for (let i = 0; i < count; i += 1) {
    const code = `QX${i}Z${i}`;
    const began = performance.now();
    await call(stack, 'lead', `/v1/tickets/${no}/updates`, { text: `新批号 ${code}` });
    while ((await find(stack, code)).items[0]?.no !== no)
      if (performance.now() - began > 30_000)
        throw new Error(`the message with ${code} was not found in 30 s`);
    took.push(performance.now() - began);
  }
  return took;
};

export const search = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const stack = await startStack({
    services: ['intake', 'worker'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error', WATCHDOG: 'off' },
    seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
  });
  try {
    const results = await retrieval(stack);
    const tenth = Math.ceil(tickets / 10);
    const rounds = Array.from({ length: reps }, (_, i) => i);
    await importTickets(stack, ticketsBetween(0, tenth));
    // Without this the smaller size would pay for compiling the code, which would flatter the ratio.
    await searchTimes(stack, 'lead', [reps], tenth);
    const small = await searchTimes(stack, 'lead', rounds, tenth);
    say(`searched ${tenth} tickets`);
    const { importedS, indexedS, cli, intake } = await importTickets(stack, ticketsBetween(tenth, tickets));
    const large = await searchTimes(stack, 'lead', rounds, tickets);
    const customer = await searchTimes(stack, 'customer', rounds, tickets);
    const within = (target: number) => ({ op: '<=', target }) as const;
    results.push(
      percentileOf('search_tenth_p95_ms', small, 95, 'ms'),
      percentileOf('search_p95_ms', large, 95, 'ms', within(150)),
      resultOf(
        'search_p95_growth',
        [percentile(large.flat(), 95) / percentile(small.flat(), 95)],
        'x',
        within(3),
      ),
      percentileOf('search_customer_p95_ms', customer, 95, 'ms', within(150)),
      percentileOf(
        'message_findable_max_ms',
        [await findableAfter(stack, 4 * reps)],
        100,
        'ms',
        within(2_000),
      ),
      resultOf('import_tickets_per_s', [(tickets - tenth) / importedS], '1/s', { op: '>=', target: 500 }),
      resultOf('import_indexed_per_s', [(tickets - tenth) / indexedS], '1/s'),
      resultOf('import_cli_rss', [cli], 'MB', { op: '<', target: 300 }),
      resultOf('import_intake_rss', [intake], 'MB'),
    );
    return { results, failed: [] };
  } finally {
    await stack.stop();
  }
};
