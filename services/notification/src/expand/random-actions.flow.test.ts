/** People of several roles act at random on a ticket. The API's promises are compared with its records and its mail. */
import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { store, clock, scopeOf } = desk.world;
afterAll(() => desk.world.close());
const staff = [desk.li, desk.wang, desk.key, await desk.person('boss', 'lead')];
const callers = [...staff, desk.acme, await desk.person('boss', 'qa')];

const reason = 'INTERNAL-REASON';
const text = 'Restore the label template';
const changeRecord = { noChange: 'Nothing was broken' };
const checksOf = (result) => ['function', 'data', 'regression'].map((kind) => ({ kind, result }));
const fix = { class: 'data', requestKind: 'advice', summary: text, rollback: { instructions: text } };
const steps = [
  ['reply', { text }],
  ['reply', { text, outcome: 'wait' }],
  ['reply', { text, outcome: 'resolve' }],
  ['fix', fix],
  ['acknowledge', {}],
  ['triage', { class: 'code', requestKind: 'advice' }],
  ['assign', { assignee: 'wang.fang' }],
  [
    'respond',
    { plan: text, none: text, nextSteps: [{ what: text, owner: 'Li', by: '2099-01-01T00:00:00Z' }] },
  ],
  ['start', {}],
  ['workaround', { what: text, confirmedBy: '王芳' }],
  ['updates', { text: reason, visibility: 'internal', mentions: ['boss'] }],
  ['messages', { text }],
  ['mark-read', {}],
  ['hold', { on: 'vendor', reason }],
  ['resume', { note: reason }],
  ['priority', { level: 'P2', reason }],
  ['priority', { level: 'P3', reason }],
  ['retype', { type: 'question', reason }],
  ['propose-fix', { summary: text, changeRecord }],
  ['approve', { verdict: 'reject', reason }],
  ['verify', { checks: checksOf('pass') }],
  ['verify', { checks: checksOf('fail') }],
  ['rollback', { note: reason }],
  ['accept', { rating: 1 }],
  ['close', { changeRecord, note: reason }],
  ['reopen', { reason: text }],
  ['cancel', { reason }],
  ['attach-clock', { clock: 'adverse-event', reason }],
  ['cc', { add: ['qa@acme.example'] }],
  ['watch', { add: ['boss'] }],
].map(([command, body]) => ({ command, body }));

const isOffered = ({ commands, choices, replyOutcomes, fix: mayFix }, { command, body }) => {
  if (command === 'fix') return mayFix;
  if (command === 'reply')
    return body.outcome ? replyOutcomes.includes(body.outcome) : commands.includes('updates');
  return (
    commands.includes(command) && (choices[command]?.includes(body.level ?? body.type ?? body.clock) ?? true)
  );
};

const checkPlan = async (plan, before, after, addresses) => {
  const [{ events, changes, clocks }] = plan.tickets;
  const timeline = await desk.timeline(before.no);
  expect(timeline.slice(before.seq).map(({ kind }) => kind)).toEqual(events);
  for (const field of ['state', 'level', 'type', 'assignee', 'group'])
    expect(after[field]).toBe((changes.find((one) => one.field === field) ?? { to: before[field] }).to);
  for (const { name, dueAt } of after.clocks.filter(
    ({ kind, state }) => kind === 'sla' && state === 'running',
  ))
    expect(Date.parse(dueAt)).toBe(
      Date.parse([...clocks, ...before.clocks].find((one) => one.name === name).dueAt),
    );
  expect(addresses).toEqual(plan.readers.map(({ address }) => address.toLowerCase()).sort());
};

/** Returns the ticket's state afterwards. */
const play = async (path, { who, which, isBlind }) => {
  // The test's keys last a day, which the soak run must not pass.
  clock.now += 10_000;
  const caller = callers[who];
  const before = (await caller.get(path)).json;
  const offered = steps.filter((one) => isOffered(before.offer, one));
  const pool = isBlind || offered.length === 0 ? steps : offered;
  const step = pool[which % pool.length];
  const plan = staff.includes(caller) && (await caller.post(`${path}/actions/preview`, { steps: [step] }));
  const result = plan
    ? await caller.post(`${path}/actions`, { steps: [step], planId: plan.json.id })
    : await caller.post(`${path}/${step.command}`, step.body);
  expect(result.status).toBeLessThan(500);
  expect(result.status === 200, `${step.command} in ${before.state}: ${result.text}`).toBe(
    offered.includes(step),
  );

  const mails = await desk.mails();
  const addresses = mails.map(({ to }) => to.toLowerCase()).sort();
  expect(addresses).toEqual([...new Set(addresses)]);
  for (const mail of mails.filter(({ to }) => !to.includes('@vendor.')))
    expect(mail.text).not.toContain(reason);
  if (plan) expect(plan.status).toBe(result.status);
  if (plan.status === 200) await checkPlan(plan.json, before, result.json, addresses);
  return result.json.state ?? before.state;
};

test('the preview is what happens, the offer is what is accepted, and a reader gets one mail', async () => {
  const move = fc.record({
    who: fc.nat(callers.length - 1),
    which: fc.nat(9_999),
    isBlind: fc.constantFrom(false, false, true),
  });
  const story = fc.record({
    type: fc.constantFrom('incident', 'question', 'request', 'change'),
    impact: fc.constantFrom('user', 'user', 'department', 'site'),
    mailEveryStep: fc.boolean(),
    moves: fc.array(move, { minLength: 16, maxLength: 16 }),
  });
  const reached = new Set();
  await fc.assert(
    fc.property(fc.noBias(story), async ({ moves, mailEveryStep, ...ticket }) => {
      await store.identity.vendors.changeSettings(scopeOf('administrator'), {
        mailEveryStep,
        reason: 'test',
      });
      const no = await desk.acme.open({ ...ticket, urgency: 'high' });
      await desk.mails();
      for (const one of moves) reached.add(await play(`/tickets/${no}`, one));
    }),
    { numRuns: sized(15, 150), endOnFailure: true },
  );
  expect([...reached]).toEqual(expect.arrayContaining(['waiting', 'verifying', 'resolved']));
}, 900_000);
