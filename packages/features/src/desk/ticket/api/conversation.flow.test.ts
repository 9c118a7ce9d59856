import { registers } from '@perennial/domain/customers/register/schema';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Desk, openDesk } from './testing/desk.ts';

let desk: Desk;
beforeAll(async () => {
  desk = await openDesk();
  const people = [registers.people.parse({ id: 'sun.lei', name: 'Sun Lei', customer: 'acme' })];
  await desk.world.store.registers.put(desk.world.scopeOf('lead'), 'people', people, undefined);
});
afterAll(() => desk.world.close());

test('a customer downloads the files of public messages on its own tickets, and no others', async () => {
  const { li, acme, bohai } = desk;
  const [no, theirs] = [await acme.open(), await bohai.open({ site: 'bohai-tianjin' })];
  const [secret, shared] = [
    await li.upload('internal', 'root.txt'),
    await li.upload('public', 'for-bohai.txt'),
  ];
  await li.post(`/tickets/${no}/updates`, { visibility: 'internal', attachments: [secret] });
  await li.post(`/tickets/${no}/messages`, {
    text: 'steps',
    attachments: [{ sha256: shared, name: '步骤.txt' }],
  });

  const download = await acme.get(`/tickets/${no}/attachments/${shared}`);
  expect(download.text).toBe('public');
  expect(download.headers.get('content-disposition')).toContain(encodeURIComponent('步骤.txt'));
  expect((await li.get(`/tickets/${no}/attachments/${secret}`)).text).toBe('internal');
  const refused = await Promise.all([
    acme.get(`/tickets/${no}/attachments/${secret}`),
    acme.get(`/attachments/${secret}`),
    bohai.get(`/tickets/${no}/attachments/${shared}`),
    bohai.get(`/tickets/${theirs}/attachments/${shared}`),
  ]);
  expect(refused.map(({ status }) => status)).toEqual([404, 404, 404, 404]);
  // Knowing the hash is not enough to attach the file and read it back.
  expect((await acme.post(`/tickets/${no}/messages`, { attachments: [secret] })).status).toBe(422);
  expect((await acme.get(`/tickets/${no}/timeline`)).text).not.toMatch(/root\.txt|for-bohai/);
});

test('a ticket names its own files, and a message needs a text or a file', async () => {
  const { acme } = desk;
  const no = await acme.open({ attachments: [await acme.upload('log', 'job.log')] });
  expect((await acme.get(`/tickets/${no}`)).json).toMatchObject({ files: [{ name: 'job.log', bytes: 3 }] });
  expect((await acme.post(`/tickets/${no}/messages`, { text: ' ' })).json.errors).toMatchObject([
    { path: '/text' },
  ]);
});

test('only staff can be mentioned or watch', async () => {
  const { li } = desk;
  const no = await li.open();
  const note = { text: 'see this', visibility: 'internal', mentions: ['wang.fang', 'sun.lei', 'nobody'] };
  expect((await li.post(`/tickets/${no}/updates`, note)).json.errors).toMatchObject([
    { path: '/mentions/1', code: 'notStaff' },
    { path: '/mentions/2', code: 'unknown' },
  ]);
  expect((await li.post(`/tickets/${no}/watch`, { add: ['sun.lei'] })).json.errors).toMatchObject([
    { code: 'notStaff' },
  ]);
});

test('a reply is refused if somebody else has written since `seenSeq`', async () => {
  const { li, wang } = desk;
  const no = await li.open();
  const reply = (seenSeq?: number) => li.post(`/tickets/${no}/updates`, { text: 'mine', seenSeq });
  await wang.post(`/tickets/${no}/tag`, { add: ['udi'] });
  expect([(await reply(1)).status, (await reply(1)).status]).toEqual([200, 200]);
  await wang.post(`/tickets/${no}/updates`, { text: 'theirs' });
  expect((await reply()).status).toBe(200);
  expect((await reply(4)).json).toMatchObject({ status: 409, code: 'ticket.writtenMeanwhile' });
  expect((await reply(5)).status).toBe(200);
});

test('acknowledging assigns an unassigned ticket to the person, and never takes it from a colleague', async () => {
  const { li, wang, key } = desk;
  const [free, taken, byKey] = [await li.open(), await li.open(), await li.open()];
  await li.post(`/tickets/${taken}/assign`, { assignee: 'li.wei' });
  expect((await wang.post(`/tickets/${free}/acknowledge`)).json).toMatchObject({ assignee: 'wang.fang' });
  expect((await wang.post(`/tickets/${taken}/acknowledge`)).json).toMatchObject({ assignee: 'li.wei' });
  expect((await key.post(`/tickets/${byKey}/acknowledge`)).json).not.toHaveProperty('assignee');
});

test.each(['qa', 'project-manager'] as const)(
  '%s writes as the requester, on their own tickets only',
  async (role) => {
    const person = await desk.person('zhao.min', role);
    const [own, other] = [await person.open(), await desk.acme.open()];
    expect((await person.post(`/tickets/${own}/messages`, { text: 'any news?' })).json).toMatchObject({
      next: ['messages'],
    });
    expect((await person.get(`/tickets/${own}/timeline`)).json.items.at(-1)).toMatchObject({
      kind: 'message-received',
    });
    expect((await person.get(`/tickets/${other}`)).json).toMatchObject({ next: [] });
    for (const [action, body] of Object.entries({
      messages: { text: 'x' },
      accept: {},
      reopen: { reason: 'x' },
    }))
      expect((await person.post(`/tickets/${other}/${action}`, body)).status).toBe(403);
  },
);

test("a customer's owner opens tickets for that customer alone", async () => {
  const owner = await desk.person('sun.lei', 'customer-owner', 'acme');
  const no = await owner.open({ attachments: [await owner.upload('x', 'x.txt')] });
  expect((await owner.post(`/tickets/${no}/messages`, { text: 'any news?' })).status).toBe(200);
  expect(await owner.open({ site: 'bohai-tianjin' })).toBeUndefined();
});
