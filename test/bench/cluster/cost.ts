/** The CPU time and storage that one ticket costs, from its opening to its acceptance, with its mails. */
import { setTimeout as wait } from 'node:timers/promises';
import { withClient } from '@perennial/store/core/bulk-client';
import { liveTicket } from '@perennial/test-faults/driver';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import pg from 'pg';
import type { Part } from '../part.ts';
import { timed } from '../ticket/load.ts';
import { cpuDuring, proportionalMb } from '../usage.ts';
import type { World } from './world.ts';

const count = 40;
const idleMs = 10_000;
/** Search attributes follow half a minute after a ticket's last change. */
const afterMs = 32_000;

const groups = {
  perennial: /^(?!mongod|temporal|postgres)/,
  mongodb: /^mongod/,
  temporal: /^(temporal|postgres)/,
};

const query = async ({ cluster }: World, sql: string): Promise<number[]> => {
  const client = new pg.Client(cluster.postgres.url);
  await client.connect();
  const { rows } = await client.query({ text: sql, rowMode: 'array' }).finally(() => client.end());
  return rows.flat().map(Number);
};

/** Temporal keeps its connections, so PostgreSQL's processes outlast a measurement. */
const pidsOf = async (world: World): Promise<Record<string, number>> => {
  const others = `select pid from pg_stat_activity where pid <> pg_backend_pid() and backend_type !~ 'worker'`;
  return Object.fromEntries([
    ...(await query(world, others)).map((pid) => [`postgres-${pid}`, pid]),
    ...[...world.cluster.processes].flatMap(([name, child]) =>
      name === 'mail' ? [] : [[name, child.identity()?.pid]],
    ),
  ]);
};

/** MongoDB's documents are counted uncompressed, and once for all members. */
const bytesOf = async (world: World): Promise<{ mongodb: number; temporal: number }> => {
  const stats = await withClient(world.cluster.mongodb.uri, (client) => client.db().stats());
  const [temporal = 0] = await query(world, 'select sum(pg_database_size(datname)) from pg_database');
  return { mongodb: stats.dataSize + stats.indexSize, temporal };
};

const sumOf = (byName: Record<string, number>, group: RegExp): number =>
  Object.entries(byName).reduce((sum, [name, value]) => sum + (group.test(name) ? value : 0), 0);

/** One round after a warm-up, whatever the repetitions. What the idle cluster uses is subtracted. */
export const cost: Part<World> = async (world, _reps, say): Promise<Result[]> => {
  const round = async (): Promise<number> => {
    const seconds = await timed(count, 8, (i) => liveTicket(world.intakeFor(i), world.key, `cost ${i}`));
    await wait(afterMs);
    return seconds;
  };
  await round();
  const [pids, before] = await Promise.all([pidsOf(world), bytesOf(world)]);
  const idle = await cpuDuring(pids, () => wait(idleMs));
  let seconds = 0;
  const busy = await cpuDuring(pids, async () => {
    seconds = await round();
  });
  const after = await bytesOf(world);
  const memory = Object.fromEntries(Object.entries(pids).map(([name, pid]) => [name, proportionalMb(pid)]));
  say(`cost: ${count} tickets in ${seconds.toFixed(0)} s`);
  return [
    resultOf('whole_tickets', [count / seconds], 'per s'),
    ...Object.entries(groups).flatMap(([name, group]) => {
      const idleShare = sumOf(idle, group) / idleMs;
      const ms = sumOf(busy, group) - idleShare * (seconds * 1_000 + afterMs);
      return [
        resultOf(`cpu_per_ticket_${name}`, [ms / count], 'ms'),
        resultOf(`cpu_idle_${name}`, [idleShare], 'cores'),
        resultOf(`memory_${name}`, [sumOf(memory, group)], 'MB'),
      ];
    }),
    ...(['mongodb', 'temporal'] as const).map((name) =>
      resultOf(`storage_per_ticket_${name}`, [(after[name] - before[name]) / count / 1_000], 'kB'),
    ),
  ];
};
