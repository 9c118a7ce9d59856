import { ticketFact } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import { aPolicy } from '@perennial/testkit/flow/a-ticket';
import { aPlan } from '@perennial/testkit/flow/command';
import { expect, test } from 'vitest';
import { offerOf } from './forecast.ts';
import { day, hour, minute, opening, play, someTerms } from './testing/play.ts';

const termsWith = (...clocks) => someTerms({ levels: { ...someTerms().levels, P3: { clocks } } });
const terms = termsWith(
  aPolicy('response', hour),
  aPolicy('next-response', hour),
  aPolicy('resolution', 9 * hour),
);
const open = () => play({ level: 'P3', terms });
const toPayroll = ({ site, module, context }) => ({
  module: 'payroll',
  move: {
    from: { site, module },
    place: { site, module: 'payroll', context, terms: termsWith(aPolicy('response', day)) },
  },
});

test('a module with a longer target removes no breach, and counts in every report that is made afterwards', () => {
  const ticket = open().until(opening + 2 * hour);
  const before = ticket.record();
  ticket.say('correct', toPayroll(before), opening + 2 * hour);
  expect(ticket.clock('response')).toMatchObject({ state: 'breached', dueAt: opening + hour });
  const moduleAt = (ms) =>
    ticketFact({ ...ticket.record(), events: ticket.state().events }, opening + ms).module;
  expect([moduleAt(hour), moduleAt(day)]).toEqual(['payroll', 'payroll']);
  expect(ticket.say('correct', toPayroll(before), opening + day)).toMatchObject({
    code: 'revision.conflict',
  });
});

test('a ticket cannot move while its fix is verified', () => {
  const ticket = open();
  ticket.record().state = 'verifying';
  expect(ticket.say('correct', toPayroll(ticket.record()), opening)).toMatchObject({
    code: 'ticket.illegalTransition',
  });
});

test('a merge fills empty fields, and names those that differ', () => {
  const ticket = open();
  const field = (key, text) => ({ key, label: key, text });
  ticket.record().fields = [field('lot', 'A1')];
  const details = { fields: [field('lot', 'B2'), field('udi', '069')] };
  ticket.say('absorb', { ticket: 'T-2', title: 'Same', tags: [], watchers: [], cc: [], details }, opening);
  expect(ticket.record().fields).toEqual([field('lot', 'A1'), field('udi', '069')]);
  expect(ticket.state().events.at(-1).data.fields).toEqual([field('lot', 'B2')]);
});

test('a refiled ticket announces only the breaches that its copied steps leave', () => {
  const ticket = open();
  const deliveredAt = opening + day;
  Object.assign(ticket.record(), { refiledFrom: 'T-1', enteredAt: deliveredAt });
  ticket.until(deliveredAt);
  ticket.say('respond', aPlan, opening + minute, { deliveredAt });
  ticket.say('record-customer-message', { text: 'And?', channel: 'email' }, opening + hour, { deliveredAt });
  ticket.say('updates', { text: 'Soon', visibility: 'public' }, opening + hour + minute, { deliveredAt });
  ticket.until(deliveredAt + minute);
  expect(ticket.state().events.filter(({ kind }) => kind.includes('breach'))).toMatchObject([
    { at: opening + 9 * hour, data: { clock: 'resolution' } },
  ]);
});

test('a requester is offered a correction only while the ticket has a question for them', () => {
  const ticket = open();
  const isOffered = (asRequester) =>
    offerOf(ticket.state(), { kind: 'person', id: 'ann' }, opening, asRequester).commands.includes('correct');
  ticket.record().sources = { site: 'stated', module: 'unknown', impact: 'stated', dataScope: 'stated' };
  expect([isOffered(true), isOffered(false)]).toEqual([true, true]);
  ticket.record().sources.module = 'stated';
  expect([isOffered(true), isOffered(false)]).toEqual([false, true]);
});

test('while a fix is verified, neither its site nor its module is offered for correction', () => {
  const ticket = open();
  const offer = (asRequester) => offerOf(ticket.state(), { kind: 'person', id: 'ann' }, opening, asRequester);
  ticket.record().sources = { site: 'stated', module: 'unknown', impact: 'stated', dataScope: 'stated' };
  expect(offer(true).choices.correct).toEqual(['module']);
  ticket.record().state = 'verifying';
  expect(offer(true).commands).not.toContain('correct');
  expect(offer(false).choices.correct).toEqual(['impact', 'dataScope']);
});
