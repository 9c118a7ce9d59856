import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Desk, openDesk } from './testing/desk.ts';

let desk: Desk;
beforeAll(async () => {
  desk = await openDesk();
});
afterAll(() => desk.world.close());

type Staff = Desk['li'];

const save = (as: Staff, no: string, text: string) => as.post(`/tickets/${no}/reply-drafts`, { text });
const textsOn = async (no: string) =>
  (await desk.wang.get(`/tickets/${no}/reply-drafts`)).json.items.map(({ text }) => text);
const isInInbox = async (as: Staff, no: string) =>
  (await as.get('/inbox')).json.items.some((item) => item.kind === 'reply-draft' && item.no === no);
const auditOf = async (no: string) => {
  const { store, scopeOf } = desk.world;
  const { items } = await store.audit.stream(scopeOf('lead'), `reply-draft/${no}`, { limit: 10 });
  return items.map(({ action, actor, customer }) => [action, actor.id, customer]);
};

test('a draft replaces only its author’s own, and a repeat changes nothing', async () => {
  const { li, wang, world } = desk;
  const no = await li.open();
  const first = (await save(li, no, 'First words')).json;
  expect((await save(li, no, 'First words')).json).toEqual(first);
  await save(li, no, 'Better words');
  world.clock.now += 1_000;
  await save(wang, no, 'Other words');
  await wang.post(`/tickets/${no}/reply-drafts/remove`, { id: first.id });
  expect(await textsOn(no)).toEqual(['Better words', 'Other words']);
});

test('the ticket’s own customer finds no trace of a draft', async () => {
  const { li, acme } = desk;
  const no = await li.open();
  await save(li, no, 'Unreviewed');
  expect((await acme.get(`/tickets/${no}/reply-drafts`)).status).toBe(403);
  expect((await save(acme, no, 'Mine')).status).toBe(403);
  for (const path of [`/tickets/${no}`, `/tickets/${no}/timeline`, '/inbox', '/search?q=Unreviewed']) {
    const { status, text } = await acme.get(path);
    expect([status, /Unreviewed|reply-draft/.test(text)], path).toEqual([200, false]);
  }
});

test('a draft waits in its author’s inbox, and a bare key’s in the assignee’s, until the ticket ends', async () => {
  const { li, wang, key } = desk;
  const [own, other] = [await li.open(), await li.open()];
  await save(li, own, 'By a person');
  await save(key, other, 'By a key');
  expect([await isInInbox(li, own), await isInInbox(wang, own)]).toEqual([true, false]);
  expect([await isInInbox(li, other), await isInInbox(wang, other)]).toEqual([true, true]);
  await li.post(`/tickets/${other}/assign`, { assignee: 'wang.fang' });
  expect([await isInInbox(li, other), await isInInbox(wang, other)]).toEqual([false, true]);

  await li.post(`/tickets/${own}/cancel`, { reason: 'Duplicate' });
  expect(await isInInbox(li, own)).toBe(false);
  expect((await save(li, own, 'Too late')).json).toMatchObject({ code: 'ticket.illegalTransition' });
});

test('a public reply that contains the draft removes it; a preview, a note or another reply does not', async () => {
  const { li, wang, acme } = desk;
  const [no, other] = [await li.open(), await li.open()];
  const text = 'Restart the print service.';
  await save(li, no, text);
  await save(li, other, text);
  for (const { status } of [
    await li.post(`/tickets/${no}/actions/preview`, { steps: [{ command: 'reply', body: { text } }] }),
    await li.post(`/tickets/${no}/updates`, { text, visibility: 'internal' }),
    await li.post(`/tickets/${no}/updates`, { text: 'One moment, please.' }),
    await acme.post(`/tickets/${no}/messages`, { text }),
  ])
    expect(status).toBe(200);
  expect(await textsOn(no)).toEqual([text]);

  await wang.post(`/tickets/${no}/updates`, { text: `Hello,\n${text}` });
  expect([await textsOn(no), await textsOn(other)]).toEqual([[], [text]]);
  expect(await auditOf(no)).toEqual([
    ['reply-draft.saved', 'li.wei', undefined],
    ['reply-draft.sent', 'wang.fang', undefined],
  ]);
});

test('a colleague can discard a draft, and doing it twice is audited once', async () => {
  const { li, wang } = desk;
  const no = await li.open();
  const { id } = (await save(li, no, 'Wrong advice')).json;
  for (const _ of [1, 2])
    expect((await wang.post(`/tickets/${no}/reply-drafts/remove`, { id })).json).toEqual({ items: [] });
  expect((await auditOf(no)).slice(1)).toEqual([['reply-draft.discarded', 'wang.fang', undefined]]);
});

test.each([' ', 'x'.repeat(8_001)])('a text that could not be sent is refused (%#)', async (text) => {
  expect((await save(desk.li, await desk.li.open(), text)).status).toBe(422);
});
