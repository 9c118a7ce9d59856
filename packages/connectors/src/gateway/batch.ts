/** Runs a dashboard's queries at one site. */

import type { QueryBatch } from '@perennial/domain/prevention/probe/batch';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import type { ConnectorHost } from '../ports.ts';
import { refusal } from '../probe/run.ts';
import { type CheckedSite, runSiteCheck } from './check.ts';

/** Queries of this process that one site's database gets at a time. An agent needs more, since it polls for them. */
const concurrency = { direct: 4, agent: 12 };
/** A query that has waited this long for its turn is not started. */
const queueMs = 45_000;
/** Temporal takes payloads of up to 2 MB. */
const batchBytes = 1_500_000;

const queues = new Map<string, { running: number; waiting: (() => void)[] }>();

const limited = async <T>(key: string, max: number, work: () => Promise<T>): Promise<T> => {
  const queue = queues.get(key) ?? { running: 0, waiting: [] };
  queues.set(key, queue);
  if (queue.running < max) queue.running += 1;
  else await new Promise<void>((resolve) => queue.waiting.push(resolve));
  try {
    return await work();
  } finally {
    const next = queue.waiting.shift();
    if (next) next();
    else if (--queue.running === 0) queues.delete(key);
  }
};

/** The results are in the order of the queries. Rows that do not fit are dropped, and the result is marked as truncated. */
export const runBatch = async (
  connectors: ConnectorHost,
  of: CheckedSite,
  queries: QueryBatch['queries'],
): Promise<ProbeResult[]> => {
  const began = Date.now();
  const max = concurrency[of.site.checkAgent === undefined ? 'direct' : 'agent'];
  let set: ReturnType<CheckedSite['signed']> | undefined;
  const site = { ...of, signed: () => (set ??= of.signed()) };
  const results = await Promise.all(
    queries.map(({ inputs, ...check }) =>
      limited(
        `${of.tenant}/${of.site.id}`,
        max,
        async (): Promise<ProbeResult> =>
          Date.now() - began > queueMs
            ? {
                ...refusal(msg('probe.busy', { ms: queueMs })),
                outcome: 'failed',
              }
            : runSiteCheck(connectors, site, check, { inputs, keepSession: true }),
      ),
    ),
  );
  let room = batchBytes;
  return results.map((result) => {
    const { rows = [] } = result;
    const sizes = rows.map((row) => Buffer.byteLength(JSON.stringify(row)) + 1);
    const cut = sizes.findIndex((size) => {
      room -= size;
      return room < 0;
    });
    return cut === -1 ? result : { ...result, rows: rows.slice(0, cut), truncated: true };
  });
};
