/** A ticket's deliveries are written with its events, or else by a job. */

import { deliveryWriter } from '@perennial/features/desk/ticket/notices/expand';
import { aBody } from '@perennial/features/testing/tenant';
import { createLogger } from '@perennial/service-kit/logger';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';
import { sendOnce } from './dispatch.ts';

let desk: Awaited<ReturnType<typeof openMailDesk>>;
let write: unknown;
beforeAll(async () => {
  desk = await openMailDesk();
  write = desk.world.letters.write;
});
beforeEach(async () => {
  desk.world.letters.write = write;
  await desk.mails();
});
afterAll(() => desk.world.close());

const post = async (path, body) =>
  (await desk.world.as('agent', 'POST', `/v1/tickets${path}`, { body })).json;
const open = async () => (await post('', aBody({ impact: 'user', urgency: 'normal' }))).no;
const deliveriesOf = async (ticket) =>
  (await desk.world.store.deliveries.list(desk.world.scopeOf('lead'), { ticket, limit: 9 })).items;
const toRequester = (mails) => mails.filter(({ to }) => to === 'chen@acme.example');

test('an opening stores its deliveries, and no job', async () => {
  const no = await open();
  expect((await deliveriesOf(no)).map(({ address }) => address)).toContain('chen@acme.example');
  expect(await desk.world.store.notices.lease(desk.world.clock.now, 0, 9)).toEqual([]);
});

test('if they cannot be written, the ticket opens, and a job sends the same mail', async () => {
  const direct = await open();
  const expected = toRequester(await desk.mails());
  const broken = () => {
    throw new Error('no template');
  };
  desk.world.letters.write = deliveryWriter(broken, createLogger('test', 'silent'));
  const no = await open();
  expect(await deliveriesOf(no)).toEqual([]);
  const wordsOf = (mails, own) => mails.map(({ text }) => text.replaceAll(own, '').replace(/http\S+/g, ''));
  expect(expected).toHaveLength(1);
  expect(wordsOf(toRequester(await desk.mails()), no)).toEqual(wordsOf(expected, direct));
});

test('a reply does not overtake the receipt that a job has yet to write', async () => {
  desk.world.letters.write = undefined;
  const no = await open();
  desk.world.letters.write = write;
  await post(`/${no}/updates`, { text: 'We are on it' });
  await sendOnce(desk.dispatch);
  expect(await deliveriesOf(no)).toMatchObject([{ seq: 2, state: 'queued' }]);
  desk.world.clock.now += 3_000;
  expect(toRequester(await desk.mails()).map(({ notice }) => notice.event)).toEqual([
    'opened',
    'update-posted',
  ]);
});
