/** The faults that the simulator has found stay fixed, and each of its checkers can fail. */
import { globSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { checkReaders } from '@perennial/test-simulator/checks/readers';
import { roundOfChecks } from '@perennial/test-simulator/checks/round';
import { newTicket } from '@perennial/test-simulator/perform/tally';
import { replay } from '@perennial/test-simulator/play';
import { shorten } from '@perennial/test-simulator/shorten';
import { readSteps } from '@perennial/test-simulator/steps';
import { addPerson, newVendor } from '@perennial/test-simulator/world/model';
import { openWorld } from '@perennial/test-simulator/world/open';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { afterAll, beforeAll, expect, test } from 'vitest';

const cases = globSync(join(import.meta.dirname, '../simulator/cases/*.json')).sort();
const faults = [];
let opened: Awaited<ReturnType<typeof openWorld>>;

beforeAll(async () => {
  opened = await openWorld((fault) => faults.push(fault));
}, 600_000);
afterAll(() => opened?.close());

test.each(cases.map((file) => [basename(file, '.json'), file]))('replays %s', async (_, file) => {
  const steps = readSteps(file);
  expect(await replay(opened.world, steps)).toEqual(steps.map(({ status }) => status));
  expect(faults).toEqual([]);
});

test('the checkers find nothing after those steps', { timeout: 400_000 }, async () => {
  await roundOfChecks(opened.world)();
  expect(faults).toEqual([]);
});

test('each checker reports a difference from what the simulator knows', { timeout: 400_000 }, async () => {
  const { world } = opened;
  const [vendor] = world.vendors;
  const by = 'customer@kh-1.yuanhang.example';
  const place = { site: 'kh-1-a', module: vendor.modules[0], impact: 'user', urgency: 'low' };
  const requester = { name: '林涛', email: by };
  const body = { title: '请帮忙看一下', description: '详见 MK000001', requester, ...place };
  await replay(world, [{ kind: 'request', by, route: 'POST /v1/tickets', params: {}, body }]);
  const [[, marker], ticket] = [[...world.markers].at(-1), [...vendor.tickets.values()].at(-1)];
  const copied = 'user9@kh-1.yuanhang.example';
  const route = 'POST /v1/tickets/{no}/cc';
  await replay(world, [{ kind: 'request', by, route, params: { no: ticket.no }, body: { add: [copied] } }]);

  marker.isInternal = true;
  ticket.removedCc.add(copied);
  ticket.lacksModule = true;
  world.markers.set('MK900000', { ...marker, typedInto: 'a reply' });
  ticket.messages.add('MK900000');
  vendor.customers[0].payments.set('never sent', 1);
  vendor.customers[0].lacksTerms = true;
  vendor.keys.push({ name: 'a key', secret: vendor.people[0].token, holders: [], hasEnded: true });
  for (const person of vendor.people) person.isOwner = false;
  const data = { no: ticket.no, refiledAs: 'T-9999' };
  const call = JSON.stringify({ type: 'ticket.cancelled', timestamp: new Date(), data });
  world.webhookCalls.push({ vendor: vendor.id, customer: 'kh-1', body: call });
  const text = `您好 {name}，请打开 ${world.urls.intake}/hooks/ticket/${vendor.id}/none`;
  const mail = rawMail({
    from: 'desk@vendor.example',
    subject: '通知',
    text,
    headers: { 'X-Envelope-To': by },
  });
  writeFileSync(join(world.dir, 'mail', 'planted.eml'), mail);
  writeFileSync(join(world.dir, 'log', 'planted.log'), '[TMPRL1100] Nondeterminism error');

  await roundOfChecks(world)();
  expect(faults.map(({ what }) => what)).toEqual(
    expect.arrayContaining([
      "GET /v1/tickets/… shows a ticket's tickets.description to a customer",
      "GET /v1/tickets shows a ticket's tickets.description to a customer",
      "a customer's search finds a ticket's tickets.description",
      'a mailed link to /hooks/ticket returns 404',
      'a module that nobody named is shown as stated',
      'the sum of the payments differs',
      'a reply is lost',
      'a webhook gets an event of a refiled ticket',
      'a key of somebody who has left still works',
      expect.stringContaining('shows a fee to somebody who may not see the fee'),
      'a removed address is in CC again',
      'a workflow does not replay',
      'a contract promises services that nobody entered',
      'a Chinese mail has an unfilled placeholder: {name}',
    ]),
  );
});

test('a site’s contact and a filtered list get only their own tickets', () => {
  const found = [];
  const vendor = newVendor('north');
  const [staff, contact] = [undefined, 'kh-1'].map((customer) =>
    addPerson(vendor, { id: '', name: '', email: `${customer}@north.example`, customer }),
  );
  contact.sites = ['kh-1-b'];
  const ticket = { ...newTicket('kh-1', []), sites: new Set(['kh-1-a']) };
  const marker = { author: staff, typedInto: 'a title', step: 1, isInternal: false, tickets: [ticket] };
  const world = { markers: new Map([['MK000001', marker]]), report: ({ what }) => found.push(what) };
  const read = (reader, filter) =>
    checkReaders(world, reader, { where: 'a list', source: '', text: 'MK000001', filter });
  read(contact);
  read(staff, 'kh-1');
  ticket.addresses.add(contact.email);
  read(contact);
  Object.assign(ticket, { refiledAt: 1, successor: newTicket('kh-2', []) });
  read(staff, 'kh-1');
  read(staff, 'kh-2');
  expect(found).toEqual([
    'a list shows a title to a contact of another site',
    'a list shows a title to staff who filter by another customer',
  ]);
});

test('a list is shortened to the steps that its fault needs', async () => {
  const steps = Array.from({ length: 50 }, (_, seconds) => ({ kind: 'wait', seconds }));
  const fails = async (some) => some.includes(steps[7]) && some.includes(steps[41]);
  expect(await shorten(steps, fails, () => {})).toEqual([steps[7], steps[41]]);
});
