import { join } from 'node:path';
import type { Place } from '../place.ts';
import type { Ports } from '../ports.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { daemonBinary } from '../setup/daemons.mjs';

/** Time skipping is for tests, fairness for tenants; both are off in a server by default. */
const dynamicConfig = ['frontend.WorkflowTimeSkippingEnabled=true', 'matching.enableFairness=true'];

/** Tests create many short-lived task queues, and each of the default four partitions costs CPU. */
const onePartition = ['matching.numTaskqueueReadPartitions=1', 'matching.numTaskqueueWritePartitions=1'];

/**
 * A commit is synced once before it is answered, so a power cut takes no acknowledged history. A disposable server waits
 * for no disk, and still loses nothing when it is killed. Source: SQLite, "Write-Ahead Logging".
 */
const pragmas = (disposable: boolean) => [
  'journal_mode=wal',
  `synchronous=${disposable ? 'normal' : 'full'}`,
];

export const temporalSpec = (
  place: Place,
  ports: Ports,
  disposable = false,
  intakeUrl = `http://localhost:${ports.intake}`,
): ChildSpec => ({
  name: 'temporal',
  command: daemonBinary(place.root, 'temporal'),
  args: [
    'server',
    'start-dev',
    '--ip',
    '127.0.0.1',
    '--log-level',
    'warn',
    '--ui-disable-news-fetch',
    '--db-filename',
    join(place.dir, 'temporal.db'),
    ...pragmas(disposable).flatMap((pragma) => ['--sqlite-pragma', pragma]),
    '--port',
    `${ports.temporal}`,
    '--ui-port',
    `${ports.temporalUiBehind}`,
    // The browser asks it, not the server.
    '--ui-codec-endpoint',
    `${intakeUrl}/codec`,
    '--http-port',
    `${ports.temporalHttp}`,
    '--metrics-port',
    `${ports.temporalMetrics}`,
    ...[...dynamicConfig, ...(disposable ? onePartition : [])].flatMap((value) => [
      '--dynamic-config-value',
      value,
    ]),
  ],
  // Tests are short of CPU, not of memory.
  env: disposable ? { ...place.env, GOGC: '400' } : place.env,
  cwd: place.dir,
  log: join(place.dir, 'log', 'temporal.log'),
  graceMs: 8_000,
  ready: async () => {
    const url = `http://127.0.0.1:${ports.temporalHttp}/api/v1/namespaces/default`;
    return (await fetch(url, { signal: AbortSignal.timeout(2_000) })).ok;
  },
});

/** Uses the local server's HTTP API, which keeps Temporal's client out of the supervisor. */
export const hasOpenMigration = async (ports: Ports, namespace: string): Promise<boolean> => {
  const query = new URLSearchParams({
    query: "WorkflowType IN ('migration', 'copy-table') AND ExecutionStatus = 'Running'",
  });
  const url = `http://127.0.0.1:${ports.temporalHttp}/api/v1/namespaces/${namespace}/workflow-count?${query}`;
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  const text = await response.text();
  if (!response.ok) throw new Error(`Temporal returned ${response.status}: ${text}`);
  return Number(JSON.parse(text).count ?? 0) > 0;
};
