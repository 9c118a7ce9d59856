/**
 * The ERP databases of the demo's sites, which are named as arguments. `npm start` forks this program: it sends their
 * URLs, answers batches of queries for the demo's history, and ends with its parent.
 */
import { runProbe } from '@perennial/connectors/probe/run';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { dayOf } from '@perennial/domain/contracts/calendar/dates';
import type { QueryBatch } from '@perennial/domain/prevention/probe/batch';
import { dateAt } from '@perennial/domain/time/dates';
import { fillOperations } from './fill.ts';
import { operationsOf } from './operations.ts';

const starting = startPostgres(['-c', 'jit=off', '-c', 'shared_buffers=32MB']);
const stop = () => void starting.then((server) => server.stop()).finally(() => process.exit());
for (const event of ['disconnect', 'SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(event, stop);

const server = await starting;
const today = dayOf(dateAt('Asia/Shanghai', Date.now())) ?? 0;
const urls: Record<string, string> = {};
for (const [i, site] of process.argv.slice(2).entries())
  urls[site] = await fillOperations(
    server.url,
    site.replaceAll('-', '_'),
    operationsOf({ seed: i + 1, today }),
  );

process.on('message', async ({ site, queries }: QueryBatch) => {
  const at = {
    allow: [],
    database: async () => ({ url: urls[site] ?? '', trusted: true }),
    ask: () => Promise.reject(new Error('The demo ERP runs no scripts')),
  };
  const results = [];
  for (const { probe, inputs } of queries)
    results.push(await runProbe(probe, at, { inputs, keepSession: true }));
  process.send?.(results);
});
process.send?.(urls);
