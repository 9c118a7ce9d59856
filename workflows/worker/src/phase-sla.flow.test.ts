/**
 * What migrations and upgrades were planned to take, on the real server with the real store: whoever is late is told of at the
 * instant it was due by the calendar, and it stands in the audit trail. The server skips the time.
 */
import { recordActivities } from '@perennial/activities/delivery/migration/record';
import { siteRecords } from '@perennial/activities/delivery/site-upgrade/record';
import { upgradeRecords } from '@perennial/activities/delivery/upgrade/record';
import { planClocks } from '@perennial/activities/desk/ticket/plan';
import type {
  MigrationReportActivities,
  MigrationStepActivities,
} from '@perennial/definitions/delivery/migration/activities';
import type { SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { siteUpgradeWorkflow } from '@perennial/definitions/delivery/site-upgrade/contract';
import type { SiteUpgradeInput } from '@perennial/definitions/delivery/site-upgrade/state';
import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import { calendars, cnOffice, office } from '@perennial/domain/contracts/sla/testing/clocks';
import { registers } from '@perennial/domain/customers/register/schema';
import { runTermsOf } from '@perennial/domain/delivery/migration/run/terms/of-plan';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { phaseRequest, plannedBy } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { KnownHours } from '@perennial/domain/platform/flow/phase-plan/of-plan';
import type { PhaseClock } from '@perennial/domain/platform/flow/rules';
import { type Actor, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { commandMigration } from '@perennial/temporal/command-migration';
import { commandSite, commandUpgrade } from '@perennial/temporal/command-upgrade';
import { siteUpgradeWorkflowId } from '@perennial/temporal/ids';
import { startMigration } from '@perennial/temporal/start-migration';
import { startUpgrade } from '@perennial/temporal/start-upgrade';
import { aMigration, aPlan } from '@perennial/testkit/flow/a-migration';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { fleetPlan, seedFleet } from '@perennial/testkit/flow/fleet';
import { freshDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { Context } from '@temporalio/activity';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { historyLengths } from './testing/migration/histories.ts';
import { scriptedWorkers } from './testing/scripted-workers.ts';
import { waitFor } from './testing/wait-for.ts';

vi.setConfig({ testTimeout: 170_000 });

const minute = 60_000;
const tenant = freshName('north');
const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

type Stuck = Pick<SiteStepActivities, 'preflight'> &
  Pick<UpgradeStepActivities, 'planSites'> &
  Pick<MigrationStepActivities, 'probe'> &
  MigrationReportActivities;

/** Nobody can go on by themselves. */
const stuck: Stuck = {
  sealReport: async () => ({ hash: 'a' }),
  probe: async () => ({
    verdict: 'failed',
    findings: [{ id: 'rights', verdict: 'failed', evidence: 'the target cannot be written' }],
  }),
  preflight: async () => ({
    results: [{ id: 'site.tickets', verdict: 'failed', evidence: 'open: T-1001 (P1)', tookMs: 1 }],
    measured: {},
  }),
  planSites: async () => ({
    findings: [{ id: 'sites', verdict: 'failed', evidence: 'a site is gone', waivable: false }],
    waves: [],
  }),
};

let store: Store;
let workers: Awaited<ReturnType<typeof scriptedWorkers>>;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  const acme = registers.customers.parse({ id: 'acme', name: 'Acme' });
  await store.registers.put(scope, 'customers', [acme], undefined);
  await seedFleet(store, scope, Date.now(), ['fleet-one', 'fleet-two', 'fleet-three']);
  const one = { ...(await store.registers.get(scope, 'sites', 'fleet-one')), accountManager: 'mia' };
  const week = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
  const openFrom = (id: string, from: string) =>
    registers.sites.parse({ ...one, id, maintenance: { weekly: [{ days: week, from, to: '24:00' }] } });
  const sites = [
    openFrom('fleet-one', '00:00'),
    openFrom('fleet-two', '20:00'),
    openFrom('fleet-three', '00:00'),
  ];
  await store.registers.put(scope, 'sites', sites, 'every day');
  const people = [
    { id: 'ann', name: 'Ann', manager: 'mia' },
    { id: 'mia', name: 'Mia' },
    { id: 'pia', name: 'Pia', roles: ['project-manager'] },
    { id: 'ben', name: 'Ben', roles: ['engineer'] },
    { id: 'qi', name: 'Qi', roles: ['qa'] },
  ].map((one) => registers.people.parse({ ...one, contacts: { email: `${one.id}@vendor.example` } }));
  await store.registers.put(scope, 'people', people, undefined);
  const calendar = { id: 'cn-office', name: 'Office', spec: cnOffice, sources: [] };
  await store.calendars.put(scope, calendar, { reason: undefined });
  const origin = () => {
    const { workflowExecution } = Context.current().info;
    return { workflowId: workflowExecution?.workflowId ?? '', runId: workflowExecution?.runId ?? '' };
  };
  const deps = { store, now: Date.now, origin };
  workers = await scriptedWorkers(temporalAddress(), 'upgrade-sla', {
    flow: {
      ...siteRecords(deps),
      ...upgradeRecords(deps),
      planClocks: planClocks(store),
      ...recordActivities({
        ...store,
        ...deps,
        reports: store.migrationReports,
        planOf: async () => undefined,
      }),
    },
    io: stuck,
  });
});
afterAll(async () => {
  await workers?.stop();
  await store?.close();
});

const hours: KnownHours = { people: office, versionOf: () => 1 };

const opened = async (over: Partial<UpgradePlan> = {}) => {
  const no = await store.upgrades.nextNumber(tenant);
  const opening = anUpgrade({ tenant, no, customer: 'acme', plan: fleetPlan(over), hours });
  await store.upgrades.open(scope, opening);
  return opening;
};

/** Who was written to about each event of the stream, and when it was due. */
const toldOf = async (no: string, workflowId: string, stream: string) => {
  const { items: letters } = await store.deliveries.list(scope, { ticket: no, limit: 100 });
  const { items: events } = await store.audit.stream(scope, stream, { limit: 100 });
  // More may come meanwhile.
  expect(await store.audit.verify(tenant, stream)).not.toHaveProperty('brokenAt');
  return events.map(({ seq, action, at }) => ({
    action,
    at: Date.parse(at),
    told: letters
      .filter(({ id }) => id.startsWith(`${workflowId}/${seq}/`))
      .map(({ recipient }) => recipient)
      .sort(),
  }));
};

const command = <N, B>(name: N, body: B) => ({
  id: freshName('c'),
  name,
  actor: lead,
  receivedAt: Date.now(),
  requestId: 'test',
  body,
});

/** Late by the calendar, whatever day it is: told at each instant, to whom it concerns. */
const expectLate = async (
  clock: PhaseClock | undefined,
  [flow, no, workflowId]: ['migration' | 'upgrade', string, string],
): Promise<void> => {
  if (!clock) throw new Error(`${no} has no phase`);
  const { due, plannedMs } = plannedBy([planClock(phaseRequest(clock, clock.startedAt), calendars)]);
  expect(clock).toMatchObject({ due, plannedMs, lateAt: due.dueAt, escalatedAt: due.escalatesAt });
  const told = await toldOf(no, workflowId, `${flow}/${no}`);
  expect(told.filter(({ action }) => /phase-(warning|late|escalated)/.test(action))).toEqual([
    { action: `${flow}.phase-warning`, at: due.warningAt, told: ['ann', 'pia'] },
    { action: `${flow}.phase-late`, at: due.dueAt, told: ['ann', 'pia'] },
    { action: `${flow}.phase-escalated`, at: due.escalatesAt, told: ['ann', 'mia', 'pia'] },
  ]);
};

test('a phase of an upgrade that takes longer than planned: a warning, then late, then escalated to the manager', async () => {
  // Within its first phase, and nobody has signed for it.
  const startAt = Date.now() + minute;
  const { record } = await opened({ startAt: new Date(startAt).toISOString() });
  const { no, workflow } = record;
  await startUpgrade(workers.skipping, { record, taskQueue: workers.taskQueue });
  await commandUpgrade(workers.client, workflow.id, command('start', {}), 20_000);
  const read = () => store.upgrades.get(scope, no);
  await waitFor('the escalation', async () => (await read())?.phases[0]?.escalatedAt !== undefined);
  await expectLate((await read())?.phases[0], ['upgrade', no, workflow.id]);
  const told = await toldOf(no, workflow.id, `upgrade/${no}`);
  expect(told.filter(({ action }) => action.endsWith('start-missed'))).toEqual([
    { action: 'upgrade.start-missed', at: startAt, told: ['ann', 'mia', 'pia', 'qi'] },
  ]);
  await commandUpgrade(workers.client, workflow.id, command('abort', { reason: 'seen' }), 20_000);
});

test('the same of a migration, and the letters say which phase it is, and where to look', async () => {
  const no = await store.migrations.nextNumber(tenant);
  const phases = { requirements: { workingDays: 2 } };
  const plan = aPlan({ phases });
  const opening = aMigration({ tenant, no, plan, terms: hours && runTermsOf(plan, hours) });
  await store.migrations.open(scope, opening);
  const { record } = opening;
  const { id } = record.workflow;
  await startMigration(workers.skipping, { record, taskQueue: workers.taskQueue });
  await commandMigration(workers.client, id, command('start', {}), 20_000);
  const read = () => store.migrations.get(scope, no);
  await waitFor('the escalation', async () => (await read())?.phases[0]?.escalatedAt !== undefined);
  await expectLate((await read())?.phases[0], ['migration', no, id]);
  const { items } = await store.deliveries.list(scope, { ticket: no, limit: 100 });
  const texts = items.filter(({ recipient }) => recipient === 'mia').map(({ payload }) => payload);
  expect(texts).toEqual([
    {
      subject: `${no} ${record.title} · 阶段“需求确认”已超出计划时长 50% 以上`,
      text: expect.stringMatching(/需求确认.*50% 以上.*migrate watch M-/s),
    },
  ]);
  await commandMigration(workers.client, id, command('abort', { reason: 'seen' }), 20_000);
});

/** A site that its wave has come to, or one that waits for its turn. */
const site = async (id: string, isFree: boolean) => {
  const { record } = await opened();
  const { no, planHash } = record;
  const place = { site: id, customer: 'acme', wave: 1, from: '1.0.0', to: '1.1.0' };
  await store.siteUpgrades.plan(tenant, no, { planHash, sites: [place], reason: 'as planned' });
  const workflowId = siteUpgradeWorkflowId(tenant, no, id);
  const input: SiteUpgradeInput = {
    tenant,
    upgrade: no,
    site: id,
    parent: { workflowId: 'none' },
    isFree,
    order: { name: 'begin' },
  };
  await workers.skipping.workflow.start(siteUpgradeWorkflow, {
    workflowId,
    taskQueue: workers.taskQueue,
    args: [input],
  });
  const read = async () => {
    const found = await store.siteUpgrades.get(scope, no, id);
    if (!found) throw new Error(`${no} has no site ${id}`);
    return found;
  };
  return {
    workflowId,
    read,
    told: () => toldOf(no, workflowId, `site-upgrade/${no}/${id}`),
    skip: async () => {
      const of = { record: await read(), isFree: true, taskQueue: workers.taskQueue };
      await commandSite(workers.client, of, command('skip', { reason: 'seen' }), 20_000);
    },
  };
};

test('a stage at a site that takes longer than planned is told of, too', async () => {
  const { read, told, skip } = await site('fleet-one', true);
  await waitFor('the escalation', async () => (await read()).stages[0]?.escalatedAt !== undefined);
  const [stage] = (await read()).stages;
  const from = stage?.startedAt ?? 0;
  expect((await told()).filter(({ action }) => action.includes('stage-'))).toEqual([
    { action: 'site-upgrade.stage-entered', at: from, told: [] },
    { action: 'site-upgrade.stage-warning', at: from + 12 * minute, told: [] },
    { action: 'site-upgrade.stage-late', at: from + 15 * minute, told: ['ann', 'pia'] },
    { action: 'site-upgrade.stage-escalated', at: from + 22.5 * minute, told: ['ann', 'mia', 'pia'] },
  ]);
  await skip();
});

test('a site that cannot begin within its window is late, too: somebody is told, and it waits for the next one', async () => {
  const { read, told, skip } = await site('fleet-two', false);
  const missed = async () => (await told()).find(({ action }) => action === 'site-upgrade.window-missed');
  await waitFor('its window to be missed', async () => (await missed()) !== undefined);
  await skip();
  expect(await missed()).toMatchObject({ told: ['ann', 'pia'] });
  expect(await read()).toMatchObject({ outcome: 'skipped', begun: [] });
});

test('a site waits until a freeze is over, and begins then', async () => {
  const over = Date.now() + 36 * 60 * minute;
  const when = { kind: 'span', from: '2026-01-01T00:00:00Z', to: new Date(over).toISOString() };
  const freeze = { id: 'festival', name: { zh: '春节', en: 'Spring Festival' }, when, site: 'fleet-three' };
  await store.registers.put(scope, 'freezes', [registers.freezes.parse(freeze)], undefined);
  const { workflowId, read, skip } = await site('fleet-three', true);
  await waitFor('its window', async () => (await read()).window !== undefined);
  expect((await read()).window?.from).toBe(over);
  await waitFor('its first look', async () => (await read()).stages.length > 0);
  expect((await read()).stages[0]?.startedAt).toBeGreaterThanOrEqual(over);
  const lengths = await historyLengths(workers.client, [workflowId]);
  expect(Math.max(...lengths)).toBeLessThan(500);
  await skip();
});
