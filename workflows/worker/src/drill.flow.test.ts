/** The drill workflow, with real workers, PostgreSQL and pgBackRest. */

import { readdirSync } from 'node:fs';
import { outcomeSignal } from '@perennial/definitions/platform/approval/contract';
import { aContract } from '@perennial/domain/contracts/contract/testing/files';
import { eachService } from '@perennial/domain/contracts/entitlement/each-service';
import { registers } from '@perennial/domain/customers/register/schema';
import { closed } from '@perennial/domain/input/closed';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { policyShape } from '@perennial/features/prevention/backup-policy/model';
import { proposeCheckSet, wantedChecks } from '@perennial/features/prevention/check-set/actions/propose';
import { recordManualDrill, requestDrill } from '@perennial/features/prevention/drill/actions/request';
import { systemScope } from '@perennial/features/prevention/protection/actions/ticket';
import { canRunBackupSite, startBackupSite } from '@perennial/scenarios/backup-site';
import { dropOpen } from '@perennial/store/testing/drop-open';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { sized } from '@perennial/testkit/env';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { approvalNamed } from './testing/approval.ts';
import { startFlowWorld } from './testing/flow-world.ts';

describe.skipIf(!canRunBackupSite())('a drill', { timeout: 120_000 }, () => {
  const scope = systemScope(freshName('north'));
  let [pg, world, store, deps, site] = [];

  beforeAll(async () => {
    pg = await startBackupSite();
    world = await startFlowWorld('drill', { siteFolders: [{ target: pg.target.folder }] });
    store = world.store;
    deps = { store, now: Date.now };
    const put = (name, row) => store.registers.put(scope, name, [registers[name].parse(row)], undefined);
    await put('customers', { id: 'acme', name: 'Acme' });
    await put('people', { id: 'li', name: 'Li' });
    await put('groups', { id: 'wms', name: 'WMS', lead: 'li', members: ['li'] });
    await put('modules', { id: 'stock', name: 'Stock', ownerGroup: 'wms' });
    await put('sites', {
      id: 'plant',
      name: 'Plant',
      customer: 'acme',
      modules: ['stock'],
      target: pg.target,
    });
    site = await store.registers.get(scope, 'sites', 'plant');
    const year = new Date().getFullYear();
    const services = eachService(() => ({
      included: true,
      entitlement: { unit: 'count', amount: 50, per: 'year' },
    }));
    const { version: _, ...contract } = aContract({
      from: `${year - 1}-01-01`,
      to: `${year + 1}-12-31`,
      services,
    });
    await store.contracts.put(scope, contract, { reason: undefined });
    await store.backupPolicies.create(scope, {
      id: 'plant',
      customer: 'acme',
      settings: closed(policyShape).parse(pg.policy),
      episodes: 0,
      openedAt: 0,
    });
    const set = await proposeCheckSet(deps, scope, site, await wantedChecks(store, scope, site));
    const record = await store.approvals.get(scope, `${set.no}.checks.1`);
    await store.approvals.flush({
      workflowId: 'w',
      runId: 'r',
      record: { ...record, state: 'approved', rev: record.rev + 1 },
      events: [],
      deliveries: [],
    });
  }, 120_000);
  afterAll(() => Promise.all([pg?.stop(), world?.stop()]));

  const aDrill = async (manual?) => {
    const { no } = await (manual ? recordManualDrill : requestDrill)(
      deps,
      scope,
      site,
      { metered: true },
      manual,
    );
    const [{ client }, job] = [world.temporal, { tenant: scope.tenant, id: no }];
    const start = () => startJob(client, 'drill', job, world.queues.flow);
    await start();
    const approval = await approvalNamed({ plain: client, store }, scope, `${no}.restore.1`);
    const handle = client.workflow.getHandle(jobWorkflowId('drill', job));
    const read = () => store.drills.get(scope, no);
    const end = async () => {
      await handle.result();
      expect(readdirSync(pg.policy.drill.scratch)).toEqual([]);
      return { ...(await read()), drawn: (await store.entitlements.ofRun(scope, no))[0]?.drawn ?? 0 };
    };
    const sign = (manifest = {}) => approval.sign({ by: 'owner', role: 'customer-owner', manifest });
    return { no, start, handle, read, end, sign };
  };

  test.for(sized([1], [0, 1, 2, 3]))(
    'that is killed after %i steps goes on, passes, draws once and asks for signatures',
    async (steps) => {
      const heartbeat = await pg.beat();
      await pg.archive();
      const drill = await aDrill();
      await drill.sign();
      await expect
        .poll(async () => (await drill.read()).steps.length, { timeout: 60_000 })
        .toBeGreaterThanOrEqual(steps);
      await drill.handle.terminate();
      await drill.start();
      const { state, result, report, drawn, ticket } = await drill.end();
      expect([state, drawn, ticket, result.readOnlyVerified]).toEqual(['passed', 1, undefined, true]);
      expect(result.rpoMs).toBe(result.declaredAt - heartbeat);
      expect((await store.approvals.get(scope, `${drill.no}.report.1`)).record.hash).toBe(report.hash);
      expect(canonicalText(JSON.parse(report.text).result)).toBe(canonicalText(result));
    },
  );

  test.for([
    [60_000, 'passed'],
    [3_600_000, 'failed'],
  ])('that was manual and lost %i ms has %s once the owner confirms it', async ([rpoMs, state]) => {
    const startedAt = Date.now() - 600_000;
    const manual = {
      outcome: 'passed',
      backup: 'tape 7',
      evidence: 'Counted the lots',
      startedAt,
      endedAt: startedAt + 1_000,
      recoveredTo: startedAt - rpoMs,
    };
    const drill = await aDrill(manual);
    expect((await drill.read()).result).toBeUndefined();
    await drill.sign();
    const ended = await drill.end();
    expect(ended).toMatchObject({
      state,
      drawn: 1,
      steps: [],
      endedAt: manual.endedAt,
      result: { rpoMs, rtoMs: 1_000 },
    });
    expect(JSON.parse(ended.report.text).plan.manual).toEqual(manual);
  });

  test('of a damaged backup fails, cleans up and opens a ticket', async () => {
    // No relay runs here, so the ticket of an earlier drill has no workflow that could take this one.
    await dropOpen(world.uri, 'tickets', scope.tenant);
    await pg.damage();
    const drill = await aDrill();
    await drill.sign();
    expect(await drill.end()).toMatchObject({
      state: 'failed',
      drawn: 1,
      ticket: expect.any(String),
      result: { findings: ['stepFailed'] },
    });
  });

  test('that the owner rejects runs nothing and draws nothing, whatever is signalled', async () => {
    const drill = await aDrill();
    await drill.handle.signal(outcomeSignal, { no: `${drill.no}.restore.1`, state: 'approved' });
    await drill.sign({ verdict: 'reject', reason: 'Not this week' });
    expect(await drill.end()).toMatchObject({ state: 'cancelled', steps: [], drawn: 0 });
  });
});
