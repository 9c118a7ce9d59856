/** Each dashboard template through the API, against its statements run one after the other on an open connection. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { demoTenant, seedDemo } from '@perennial/devstack/demo/seed';
import { rootOf } from '@perennial/devstack/here';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import type { QueryBatch } from '@perennial/domain/prevention/probe/batch';
import { sourceOf } from '@perennial/domain/prevention/probe/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { figuresAt, findSite, settingOf } from '@perennial/features/prevention/bi/actions/query';
import { readMapping } from '@perennial/features/prevention/bi/rules/mapping';
import { templateIds, templates } from '@perennial/features/prevention/bi/rules/templates';
import { fillOperations } from '@perennial/legacy-erp/bi/fill';
import { operationsOf } from '@perennial/legacy-erp/bi/operations';
import { median, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import pg from 'pg';
import type { Part } from '../part.ts';

const scope = { tenant: demoTenant, actor: systemActor, requestId: 'bench' };
const [site, period, warmUps] = ['acme-shanghai', 'last-12-months', 5];

const timed = async (work: () => Promise<unknown>): Promise<number> => {
  const began = performance.now();
  await work();
  return performance.now() - began;
};

const demoMapping = () => {
  const parsed = parseFile(
    readFileSync(join(rootOf(), 'packages/cli/examples/metric-mapping.yaml'), 'utf8'),
    false,
  );
  const read = readMapping('value' in parsed ? parsed.value : undefined);
  if ('faults' in read) throw new Error('the demo mapping is invalid');
  return read.file;
};

export const dashboard: Part<unknown> = async (_, reps, say) => {
  await using cleanUp = new AsyncDisposableStack();
  const server = cleanUp.adopt(await startPostgres(['-c', 'jit=off']), (one) => one.stop());
  const url = await fillOperations(
    server.url,
    'erp',
    operationsOf({ seed: 1, today: Math.floor(Date.now() / dayMs) }),
  );
  const { ready } = cleanUp.adopt(
    await startStack({
      services: ['intake', 'worker'],
      mail: false,
      serviceEnv: { LOG_LEVEL: 'error', BENCH_ERP: url },
      seed: (addresses) =>
        seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
    }),
    (one) => one.stop(),
  );
  const store = cleanUp.adopt(openStore({ uri: ready.mongodb }), (one) => one.close());
  const client = cleanUp.adopt(new pg.Client(url), (one) => one.end());
  await client.connect();
  const row = { ...(await findSite(store, scope, site)), readOnlyConnection: 'env:BENCH_ERP' } as const;
  await store.registers.put(scope, 'sites', [row], 'bench');
  const file = demoMapping();
  const send = async (method: string, path: string, body: object): Promise<string> => {
    const headers = { 'Authorization': `Bearer ${ready.keys?.lead}`, 'Content-Type': 'application/json' };
    const response = await fetch(`${ready.intake}${path}`, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.text();
  };
  await send('PUT', '/v1/metric-mappings/erp', file);

  const results: Result[] = [];
  for (const id of templateIds) {
    say(`dashboard: ${id}`);
    const charts = templates[id];
    let queries: QueryBatch['queries'] = [];
    const runQueries = async (batch: QueryBatch) => {
      ({ queries } = batch);
      return [];
    };
    await figuresAt({ runQueries }, demoTenant, { ...settingOf(row, period, Date.now()), file }, charts);
    const [bare, whole]: [number[], number[]] = [[], []];
    for (let i = 0; i < warmUps + reps * 10; i++) {
      bare.push(
        await timed(async () => {
          for (const { probe, inputs } of queries) await client.query(sourceOf(probe), inputs);
        }),
      );
      whole.push(
        await timed(async () => {
          const { figures } = JSON.parse(await send('POST', '/v1/bi/query', { site, period, charts }));
          if (figures.some(({ state }: { state: string }) => state !== 'ok'))
            throw new Error(`a chart of ${id} has no figure`);
        }),
      );
    }
    const target = Math.round(1.2 * median(bare.slice(warmUps)) + 100);
    results.push(
      resultOf(`dashboard.${id}.sql`, bare.slice(warmUps), 'ms'),
      resultOf(`dashboard.${id}`, whole.slice(warmUps), 'ms', { op: '<=', target }),
    );
  }
  return results;
};
