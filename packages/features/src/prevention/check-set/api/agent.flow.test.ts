import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSiteCheck } from '@perennial/connectors/gateway/check';
import { agentChecks } from '@perennial/connectors/probe/agent-checks';
import { askAgent } from '@perennial/connectors/upgrade/agent/target';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { isInSet } from '@perennial/domain/prevention/probe/check-set';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld, type World } from '../../../testing/world.ts';
import { checkSite } from '../../health-check/actions/check-site.ts';
import { defaultChecklist } from '../../health-check/rules/checklist.ts';
import { proposeCheckSet, wantedChecks } from '../actions/propose.ts';

let world: World;
const results = [];
beforeAll(async () => {
  world = await openWorld(() => ({ onCheckResults: async (_, some) => void results.push(...some) }));
});
afterAll(() => world.close());

const script = (id, text, more = {}) => ({
  id,
  name: id,
  probe: { how: 'command', script: text, timeoutMs: 20_000 },
  ...more,
});

const setUp = async () => {
  const { store, scopeOf, clock } = world;
  const agent = await aSiteAgent(world);
  onTestFinished(agent.close);
  const scope = scopeOf('lead');
  const site = { ...(await store.registers.get(scope, 'sites', 'acme-shanghai')), checkAgent: agent.id };
  await store.registers.put(scope, 'sites', [site], 'test');
  const box = {
    give: (task) => store.agentTasks.give('north', { agent: agent.id, site: site.id }, task),
    look: (task) => store.agentTasks.look('north', task),
  };
  const target = journalTarget(localShell(), { folder: agent.folder, env: {}, secrets: [] });
  const propose = (...checks) =>
    proposeCheckSet({ store, now: () => clock.now }, scope, site, { site: site.id, checks });
  return {
    box,
    propose,
    folder: agent.folder,
    serve: ({ onlySet, ...over } = {}) =>
      agent.serve({
        checks: agentChecks({ folder: agent.folder, onlySet, target, log: () => {} }),
        waitMs: 100,
        ...over,
      }),
    sign: async ({ no }) => {
      const record = await store.approvals.get(scope, `${no}.checks.1`);
      await store.approvals.flush({
        workflowId: 'w',
        runId: 'r',
        record: { ...record, state: 'approved', rev: record.rev + 1 },
        events: [],
        deliveries: [],
      });
    },
    run: (check, inputs?) =>
      runSiteCheck(
        { agentBox: () => box },
        { tenant: 'north', site, signed: () => store.checkSets.signed('north', site.id) },
        check,
        { inputs },
      ),
  };
};

test('a check runs only once the customer has signed exactly it, and the agent refuses any other itself', async () => {
  const { serve, propose, sign, run, box } = await setUp();
  const check = script('health/echo', 'echo "$PERENNIAL_INPUT_1"');
  serve();
  const set = await propose(check);
  expect((await run(check)).outcome).toBe('refused');
  await sign(set);
  expect(await run(check, ['42'])).toMatchObject({ outcome: 'ok', value: 42 });
  expect((await run(check, ['$(echo 7)'])).output).toBe('$(echo 7)\n');

  const changed = script('health/echo', 'echo changed');
  const next = await propose(changed);
  expect([next.version, (await run(changed)).outcome, (await run(check)).outcome]).toEqual([
    set.version + 1,
    'refused',
    'ok',
  ]);
  const waiting = { signal: new AbortController().signal };
  for (const work of [
    { setHash: next.hash, id: check.id },
    { setHash: set.hash, id: 'health/other' },
  ])
    expect(await askAgent(box, { kind: 'check', inputs: [], ...work }, waiting, 20)).toMatchObject({
      notPlanned: true,
    });
  expect((await world.as('acme', 'GET', `/v1/check-sets/${next.no}`)).json.checks).toMatchObject([
    { source: 'echo changed', change: 'changed' },
  ]);
});

test('an agent that is pinned to a set takes no other', async () => {
  const { serve, propose, sign, run } = await setUp();
  const check = script('health/pinned', 'true');
  await sign(await propose(check));
  serve({ onlySet: 'a'.repeat(64) });
  expect(await run(check)).toMatchObject({
    outcome: 'refused',
    evidence: expect.stringContaining('signed set'),
  });
});

test('an agent that is cut off keeps checking across a restart, and delivers the results afterwards', async () => {
  const { serve, propose, sign, folder } = await setUp();
  await sign(await propose(script('monitor/tick', 'echo 1', { everyMs: 1_000 })));
  const online = serve();
  await expect.poll(() => results.length).toBeGreaterThan(0);
  await online.stop();

  const since = Date.now();
  const offline = serve({ fetch: () => Promise.reject(new Error('no route')) });
  const buffered = () =>
    readFileSync(join(folder, '.perennial/checks/results.ndjson'), 'utf8')
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line))
      .filter(({ at }) => at >= since);
  await expect.poll(() => buffered().length).toBeGreaterThan(0);
  await offline.stop();
  const kept = buffered();
  serve();
  await expect.poll(() => results).toEqual(expect.arrayContaining(kept));
});

test('one signature covers the built-in items of a health check without a plan', async () => {
  await setUp();
  const { store, scopeOf, clock } = world;
  const scope = scopeOf('lead');
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  const set = await wantedChecks(store, scope, site);
  const signed = [];
  const runCheck = async ({ check }) => {
    signed.push(isInSet(set, check));
    return { outcome: 'ok', evidence: '', rows: [] };
  };
  const ordered = {
    contract: 'acme-service',
    customer: site.customer,
    timeZone: site.timeZone,
    from: clock.now,
    openedAt: clock.now,
  };
  await checkSite(
    { store, now: () => clock.now, runCheck },
    scope,
    { ...ordered, checklist: defaultChecklist },
    site.id,
  );
  expect(signed).toEqual(Array(5).fill(true));
});
