/** Mail that asks for nothing, on tickets that wait, are resolved or are closed. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { receiveInbound } from '../../inbound/actions/receive.ts';
import { openInbox } from '../../inbound/api/testing/inbox.ts';
import { draftOfMail } from '../actions/draft.ts';

const box = await openInbox();
const { clock } = box.world;
afterAll(() => box.world.close());

const subject = 'Label printer skips the lot number';
const sendCase = async (name, thread) => {
  const source = readFileSync(new URL(`testing/${name}.eml`, import.meta.url), 'latin1')
    .replaceAll('<first@acme.example>', `<${thread}>`)
    .replace(/^Message-ID: .*/m, `Message-ID: <${randomUUID()}@acme.example>`);
  const arrival = {
    tenant: 'north',
    own: ['support@vendor.example'],
    raw: Buffer.from(source, 'latin1'),
    receivedAt: clock.now,
  };
  return receiveInbound(box.deps, 'north', await draftOfMail(box.deps, arrival));
};

const ticketThatIs = async (state) => {
  clock.now += 3_600_000;
  const thread = `${randomUUID()}@acme.example`;
  const { ticket: no } = await box.receive({
    externalId: thread,
    subject,
    text: 'The label has no lot number.',
  });
  const outcome = state === 'waiting' ? 'wait' : 'resolve';
  await box.li.post(`/tickets/${no}/actions`, {
    steps: [{ command: 'reply', body: { text: 'Which template?', outcome } }],
  });
  if (state === 'closed') await box.li.post(`/tickets/${no}/close`);
  expect((await box.ticket(no)).state).toBe(state);
  return { no, thread };
};

test('a recall is noted on the recalled mail’s ticket, and waits in triage if there is none', async () => {
  expect(await sendCase('recall')).toMatchObject({ outcome: 'triage' });
  const { no } = await ticketThatIs('waiting');
  for (const name of ['recall', 'recall-zh'])
    expect(await sendCase(name)).toMatchObject({ outcome: 'appended', ticket: no });
  expect((await box.timeline(no)).at(-1)).toMatchObject({
    kind: 'note-added',
    data: { text: expect.stringContaining(subject) },
  });
  expect((await box.ticket(no)).state).toBe('waiting');
});

test('an accepted meeting opens nothing', async () => {
  expect(await sendCase('meeting-accepted')).toMatchObject({ outcome: 'ignored' });
});

const reactions = ['reaction-gmail', 'reaction-outlook'];
const thanks = ['thank-you', 'thanks-company', 'thanks-logo'];

test.each([
  ['waiting', reactions, 'appended'],
  ['resolved', [...reactions, ...thanks], 'appended'],
  ['closed', [...reactions, ...thanks], 'ignored'],
])('a ticket that is %s stays as it is', async (state, names, outcome) => {
  const { no, thread } = await ticketThatIs(state);
  for (const name of names) {
    expect(await sendCase(name, thread), name).toMatchObject({ outcome, ticket: no });
    const { unreadSince, ...ticket } = await box.ticket(no);
    expect([ticket.state, unreadSince], name).toEqual([state, undefined]);
  }
});

test('text in a symbol font reads as its sender saw it', async () => {
  const { text } = await sendCase('symbols', (await ticketThatIs('waiting')).thread);
  expect(text).toBe('Line 1 ✓, line 2 ✗. The label must say 50 µg.');
});
