import { eventText } from '@perennial/compose/notice';
import { ticketFact } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import { commandNames } from '@perennial/domain/desk/ticket/rules';
import { sample } from '@perennial/domain/platform/oversight/sample';
import { ruleActor } from '@perennial/domain/scope/rules';
import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aPlan, customer } from '@perennial/testkit/flow/command';
import { expect, test } from 'vitest';
import { day, hour, minute, opening, play, someTerms } from './testing/play.ts';

const goals = ['acknowledge', 'triage', 'response', 'workaround', 'resolution'] as const;
const termsWith = (...clocks) => someTerms({ levels: { ...someTerms().levels, P3: { clocks } } });
const terms = termsWith(...goals.map((goal) => aPolicy(goal, hour)));
const open = (of = {}) => play({ type: 'question', level: 'P3', terms, ...of });
const answer = { text: '在盘点单页面点“导出”' };
const toQuestion = { type: 'question', reason: 'nothing is broken' } as const;
const soon = opening + minute;

test.each([
  [minute, 'met'],
  [2 * hour, 'breached'],
])('an answer after %i ms stops the clocks as %s, and records no other step', (ms, state) => {
  const at = opening + ms;
  const ticket = open().until(at);
  ticket.say('answer', answer, at);
  const record = ticket.record();
  expect(record.clocks).toMatchObject(
    goals.map((goal) =>
      goal === 'triage' && state === 'met' ? { state: 'cancelled' } : { state, stoppedAt: at },
    ),
  );
  expect(record.state).toBe('resolved');
  for (const step of [
    'plan',
    'fix',
    'changeRecord',
    'class',
    'milestones.triagedAt',
    'milestones.recordedAt',
  ])
    expect(record).not.toHaveProperty(step);
  const resolved = ticket.state().events.find(({ kind }) => kind === 'resolved');
  const mail = eventText(resolved, record, 'zh-CN', () => undefined);
  expect(mail).toContain(answer.text);
  expect(mail).not.toContain('验证');
});

test.each(['accept', 'close', 'silence'] as const)(
  '%s closes an answered question without a change record',
  (how) => {
    const ticket = open();
    ticket.say('answer', answer, soon);
    if (how === 'silence') ticket.until(opening + 6 * day);
    else ticket.say(how, {}, soon);
    expect(ticket.record().state).toBe('closed');
    expect(ticket.kinds()).not.toContain('record-missing');
  },
);

test('an answer ends a hold, and reopening resumes the clock with the time that was left', () => {
  const ticket = open();
  ticket.say('triage', { class: 'data' }, soon);
  ticket.say('hold', { on: 'customer', reason: 'which report?' }, opening + 10 * minute);
  ticket.say('answer', answer, opening + day);
  ticket.say('reopen', { reason: 'no such button' }, opening + 2 * day);
  expect(ticket.clock('resolution')).toMatchObject({
    state: 'running',
    dueAt: opening + 2 * day + 50 * minute,
  });
  ticket.say('answer', answer, opening + 2 * day + minute);
  expect(ticket.clock('response')?.stoppedAt).toBe(opening + day);
  expect(ticket.clock('resolution')?.state).toBe('met');
});

test('a reopened question that becomes an incident starts the six steps', () => {
  const ticket = open();
  ticket.say('answer', answer, soon);
  ticket.say('reopen', { reason: 'the export fails' }, soon);
  ticket.say('retype', { type: 'incident', reason: 'a defect' }, soon);
  expect(ticket.clock('triage')).toMatchObject({ state: 'running', dueAt: opening + hour });
  expect(ticket.say('propose-fix', { summary: 'patched' }, soon)?.code).toBe('ticket.illegalTransition');
  expect(ticket.say('respond', aPlan, opening + day)).toBeUndefined();
  expect(ticket.clock('response')).toMatchObject({ state: 'met', stoppedAt: soon });
});

test.each([
  [{ type: 'incident' }, true],
  [{ type: 'change' }, true],
  [{ type: 'request' }, true],
  [{ type: 'alert' }, false],
  [{ type: 'incident', level: 'P2' }, false],
  [{ type: 'change', terms: someTerms({ approval: { classes: [], types: ['change'] } }) }, false],
])('whether an answer is offered and resolves the ticket, case %#', (of, isResolved) => {
  const ticket = open(of);
  expect(ticket.record().next.includes('answer')).toBe(isResolved);
  ticket.say('answer', answer, soon);
  expect(ticket.record()).toMatchObject({ type: of.type, state: isResolved ? 'resolved' : 'new' });
});

test.each([
  ['triage', { class: 'code' }],
  ['workaround', { what: 'on paper', confirmedBy: 'Sun Lei' }],
])('an answer avoids neither an approval nor a verification after %s', (command, body) => {
  const ticket = open({ type: 'incident', terms: someTerms({ approval: { classes: ['code'], types: [] } }) });
  ticket.say('respond', aPlan, soon);
  ticket.say(command, body, soon);
  expect(ticket.record().next).not.toContain('answer');
  expect(ticket.say('answer', answer, soon)?.code).toBe('ticket.illegalTransition');
});

test('an answer is refused if the customer has written meanwhile, or has confirmed an outage', () => {
  const ticket = open();
  ticket.say('messages', { text: 'one more thing' }, soon, { actor: customer });
  expect(ticket.say('answer', { ...answer, seenSeq: 1 }, soon)?.code).toBe('ticket.writtenMeanwhile');
  ticket.say('priority', { level: 'P1', reason: 'down', outage: { at: soon, clocks: [] } }, soon);
  expect(ticket.say('answer', answer, soon)?.code).toBe('ticket.illegalTransition');
});

test.each([
  ['question', 'answer', answer],
  ['incident', 'retype', toQuestion],
])('after a failed fix, a %s refuses %s', (type, command, body) => {
  const ticket = open({ type });
  ticket.say('respond', aPlan, soon);
  ticket.say('start', {}, soon);
  ticket.say('propose-fix', { summary: 'patched' }, soon);
  ticket.say('verify', { checks: [{ kind: 'data', result: 'fail' }] }, soon);
  expect(ticket.record().state).toBe('in-progress');
  expect(ticket.say(command, body, soon)?.code).toBe('ticket.illegalTransition');
});

const approvedChange = { type: 'change', terms: someTerms({ approval: { classes: [], types: ['change'] } }) };

test.each([
  ['an alert', 'question', { type: 'alert' }],
  ['a P1', 'question', { type: 'incident', level: 'P1' }],
  ['a change that needs approval', 'question', approvedChange],
  ['a change that needs approval', 'request', approvedChange],
])('%s cannot become a %s', (_, type, of) => {
  expect(open(of).say('retype', { ...toQuestion, type }, soon)?.code).toBe('ticket.illegalTransition');
});

test('a retyped incident is shown to the customer, always sampled, and still an incident in earlier reports', () => {
  const ticket = open({ type: 'incident' });
  ticket.say('retype', toQuestion, soon);
  ticket.say('answer', answer, soon);
  ticket.flush();
  expect(ticket.log[1]).toMatchObject({ kind: 'retyped', visibility: 'public', reason: toQuestion.reason });
  const factAt = (until: number) => ticketFact({ ...ticket.record(), events: ticket.log }, until);
  expect(factAt(soon)?.type).toBe('incident');
  const until = opening + day;
  expect(factAt(until)).toMatchObject({ type: 'question', respondedAt: soon, solutions: [{ at: soon }] });
  const many = Array.from({ length: 20 }, (_, i) => ({ ...factAt(until), no: `T-${i}` }));
  expect(
    sample({ contract: 'service', period: { name: '2026-Q1', from: opening }, until }, many).tickets,
  ).toHaveLength(20);
});

test('a rule can give no command that stops a clock, not even a transfer that ends a group’s OLA', () => {
  const ticket = open({
    terms: termsWith(aPolicy('resolution', hour, { kind: 'ola', startsOn: { group: 'wms' } })),
  });
  const asRule = { actor: ruleActor({ no: 'RULE-1001', name: 'UDI' }) };
  const { clocks } = ticket.record();
  for (const name of commandNames.filter((one) => one !== 'tag'))
    expect(
      ticket.say(name, { text: 'hello', visibility: 'public', group: 'dba' }, soon, asRule),
      name,
    ).toBeDefined();
  expect(ticket.say('assign', { assignee: 'li-wei', group: 'wms' }, soon, asRule)).toBeUndefined();
  expect(ticket.say('updates', { text: 'look', visibility: 'internal' }, soon, asRule)).toBeUndefined();
  expect(ticket.record().clocks).toEqual(clocks);
  expect(ticket.say('answer', { ...answer, seenSeq: 1 }, soon)).toBeUndefined();
});
