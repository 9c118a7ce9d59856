import { requiringPlan } from '@perennial/domain/delivery/migration/report/testing/a-run';
import type { Blocker } from '@perennial/domain/delivery/migration/run/rules';
import { createLogger } from '@perennial/service-kit/logger';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { IntakeDeps } from '../../../api-deps.ts';
import { type MigrationWorld, openMigrationWorld } from '../../../testing/migration-world.ts';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { stepJobs } from '../../../testing/step-jobs.ts';
import { trackMigrationIssue } from '../actions/track-issue.ts';

let m: MigrationWorld;
beforeAll(async () => {
  m = await openMigrationWorld();
  m.world.flow.answer = reducerFlow(m.world.store, () => m.world.clock.now).answer;
});
afterAll(() => m.close());

type Shown = { ticket?: string; kind: string; about: string; open: boolean; state: string; title: string };

const deps = (): IntakeDeps => ({
  store: m.world.store,
  command: (workflowId, envelope) => m.world.flow.answer({ workflowId, envelope }),
  now: () => m.world.clock.now,
  logger: createLogger('intake', 'silent'),
  urls: { self: 'http://intake', console: 'http://intake', namespace: 'default' },
});
const track = async (): Promise<void> => {
  while ((await stepJobs('migration-issue', deps(), (job) => trackMigrationIssue(deps(), job))) > 0);
};
const ticketsOf = async (no: string): Promise<Shown[]> => {
  const { json } = await m.say('ann', 'GET', `/v1/migrations/${no}`);
  return json.tickets as Shown[];
};
const held: Blocker = {
  step: 'verifyTable',
  table: 'items',
  finding: 'L0.held-back',
  reason: 'rows are held back',
  since: 0,
  waivable: true,
};
const blocked = async (): Promise<string> => {
  const no = await m.started();
  await m.flow.become(m.workflowOf(no), { blockers: [held] });
  await track();
  return no;
};

test('a finding opens one ticket of the run, however often it is told', async () => {
  const no = await blocked();
  const [first, ...more] = await ticketsOf(no);
  expect(more).toEqual([]);
  expect(first).toMatchObject({ kind: 'finding', about: 'L0.held-back', open: true, state: 'new' });
  await m.flow.become(m.workflowOf(no), { blockers: [held, { ...held, table: 'lots' }] });
  await track();
  expect(await ticketsOf(no)).toEqual([first]);
});

test('no promise to the customer runs on it, and it draws on no service', async () => {
  const [one] = await ticketsOf(await blocked());
  const { json } = await m.say('ann', 'GET', `/v1/tickets/${one?.ticket}`);
  expect(json).toMatchObject({ type: 'alert', clocks: [] });
  expect(json).not.toHaveProperty('entitlement');
});

test('a finding that is gone ends the ticket nobody has begun; one that comes back is another', async () => {
  const no = await blocked();
  const [first] = await ticketsOf(no);
  await m.flow.become(m.workflowOf(no), { blockers: [] });
  await track();
  expect(await ticketsOf(no)).toMatchObject([{ ticket: first?.ticket, open: false, state: 'cancelled' }]);
  await m.flow.become(m.workflowOf(no), { blockers: [held] });
  await track();
  const [again] = await ticketsOf(no);
  expect(again).toMatchObject({ open: true, state: 'new' });
  expect(again?.ticket).not.toBe(first?.ticket);
});

test('whoever works on it is told that it is gone, and goes on', async () => {
  const no = await blocked();
  const [first] = await ticketsOf(no);
  await m.say('ann', 'POST', `/v1/tickets/${first?.ticket}/triage`, { class: 'data' });
  await m.flow.become(m.workflowOf(no), { blockers: [] });
  await track();
  expect(await ticketsOf(no)).toMatchObject([{ open: false, state: 'triaged' }]);
  const { json } = await m.say('ann', 'GET', `/v1/tickets/${first?.ticket}/timeline`);
  expect(JSON.stringify(json)).toContain('alert-ended');
});

test('each requirement of the plan is a request; when the run is over they are told to look at its report', async () => {
  const { requirements, verify } = requiringPlan();
  if (!requirements) throw new Error('the plan requires nothing');
  const no = await m.opened({ requirements, verify });
  await track();
  expect(await ticketsOf(no)).toMatchObject([
    { kind: 'requirement', about: 'items', state: 'new', title: expect.stringContaining('物料完整') },
    { kind: 'requirement', about: 'trained' },
  ]);
  await m.flow.become(m.workflowOf(no), { outcome: 'closed', state: 'closed' });
  await track();
  const [items] = await ticketsOf(no);
  expect(items).toMatchObject({ open: false, state: 'new' });
  const { json } = await m.say('ann', 'GET', `/v1/tickets/${items?.ticket}/timeline`);
  expect(JSON.stringify(json)).toContain('has ended: see its report');
});

test('a ticket that cannot be opened says why, and is tried again', async () => {
  const no = await m.started();
  await m.flow.become(m.workflowOf(no), { blockers: [held] });
  const { findByFingerprint } = m.world.store.tickets;
  m.world.store.tickets.findByFingerprint = () => Promise.reject(new Error('no contract in force'));
  await track();
  m.world.store.tickets.findByFingerprint = findByFingerprint;
  expect(await ticketsOf(no)).toMatchObject([{ about: 'L0.held-back', state: 'no contract in force' }]);
  m.world.clock.now += 5_000;
  await track();
  expect(await ticketsOf(no)).toMatchObject([{ state: 'new', ticket: expect.stringMatching(/^T-/) }]);
});
