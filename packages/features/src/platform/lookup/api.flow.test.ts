import { afterAll, beforeAll, expect, test } from 'vitest';
import { allRecordTypes } from '../../record-types.ts';
import { day, openLearners } from '../../testing/learners.ts';
import { storedTicket } from '../../testing/stored-ticket.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
  await t.person('pam', 'project-manager');
});
afterAll(() => t.close());

const hits = async (as, q) => (await t.get(as, `lookup?limit=50&q=${encodeURIComponent(q)}`)).json.items;
const find = async (as, q) => (await hits(as, q)).map(({ no }) => no);

test('every type of record that has numbers can be found, except saved views, which are private', () => {
  expect(allRecordTypes.filter(([, type]) => type.prefix && !type.page).map(([name]) => name)).toEqual([
    'savedViews',
  ]);
});

test('staff find customers, sites and people by a part of the name; customers do not', async () => {
  expect(await find('ann', 'ACM')).toEqual(expect.arrayContaining(['acme', 'acme-shanghai', 'acme-2026']));
  expect(await hits('lei', 'ted ada')).toMatchObject([{ link: '/admin?tab=people&person=ada' }]);
  expect(await hits('ann', 'ted ada')).toMatchObject([{ link: '/customers/acme' }]);
  expect([await find('bo', 'acm'), await find('owen', 'Printed')]).toEqual([[], []]);
});

test('staff find a contact by name, email or phone in any format; customers do not', async () => {
  const contacts = [
    { name: '赵强', email: 'zhao@kangda.example', phone: '138-0013-0042' },
    { name: '钱丽', phone: '021 5555 4201' },
  ];
  const customer = { id: 'kangda', name: '康达', locale: 'zh-CN', contacts };
  await t.store.registers.put(t.world.scopeOf('lead'), 'customers', [customer], 'test');
  for (const q of ['赵强', 'ZHAO@kangda', '13800130042', '+86 138 0013 0042', '0042']) {
    expect(await hits('ann', q), q).toMatchObject([{ title: '赵强', link: '/customers/kangda' }]);
    expect(await hits('owen', q), q).toEqual([]);
  }
});

test('a check list is found by its number, but not by another customer', async () => {
  const site = { id: 'acme-shanghai', customer: 'acme' };
  const { no } = await t.store.checkSets.propose(t.world.scopeOf('lead'), site, '{"checks":[]}');
  for (const as of ['lei', 'owen'])
    expect(await hits(as, no.toLowerCase())).toMatchObject([{ link: `/check-sets/${no}` }]);
  expect([await find('bo', no), await find('bea', no)]).toEqual([[], []]);
});

test('the query is text, and a number may be typed in any case or width', async () => {
  const { no } = await t.create('ada', 'customizations', {
    site: 'acme-shanghai',
    title: '标签（UDI） [a+b]',
    description: '-',
  });
  for (const q of ['cu-1001', 'ＣＵ－１００１', '签（udi', '[a+', '\0标签'])
    expect(await find('ada', q), q).toEqual([no]);
  for (const q of ['.*', '\\', '$ne']) expect(await find('ann', q), q).toEqual([]);
  for (const q of ['', '+', 'x'.repeat(401)]) expect((await t.get('ann', `lookup?q=${q}`)).status).toBe(422);
});

test('a reader finds exactly the records that their own routes return, under the title shown there', async () => {
  const audience = { customers: ['acme'], roles: ['business-user'] };
  const published = await t.approve(await t.draft({ audience }));
  await t.create('ann', `documents/${published}/draft`, { title: 'Secret draft', summary: 'new title' });
  await t.create('ann', 'courses', { id: 'count', title: '盘点', audience });
  const tickets = [(await storedTicket(t, 'P2')).no];
  const numberOf = async (as, path, body) => [path, (await t.create(as, path, body)).no];
  const records = [
    ['documents', published],
    ['documents', await t.draft({ audience, title: 'Secret manual' })],
    ['courses', 'count'],
    ['customizations', 'CU-1001'],
    await numberOf('lei', 'problems', { title: 'Secret cause at Bohai', tickets }),
    await numberOf('lei', 'surveys', { contract: 'acme-2026' }),
    await numberOf('ann', 'training-sessions', {
      course: 'count',
      customer: 'acme',
      attendees: ['ada'],
      startsAt: new Date(t.clock.now + day).toISOString(),
    }),
    await numberOf('ann', 'dashboards', { site: 'acme-shanghai', name: 'Secret board', template: 'quality' }),
    await numberOf('ann', 'major-incidents', { title: 'Secret outage' }),
  ];
  for (const as of ['ann', 'mei', 'pam', 'owen', 'ada', 'abe', 'bo'])
    for (const [path, no] of records)
      expect
        .soft((await find(as, no)).includes(no), `${as} ${no}`)
        .toBe((await t.get(as, `${path}/${no}`)).status === 200);
  expect(await find('ann', 'secret')).toHaveLength(4);
  expect(await find('owen', 'secret')).toEqual([]);
});

test('a customer gets the names of staff and colleagues, and nobody of another customer', async () => {
  const names = await t.store.registers.names(t.world.scopeOf('acme'));
  expect(names.filter(({ id }) => ['ada', 'ann', 'bea', 'bo'].includes(id))).toEqual([
    { id: 'ada', name: 'Printed ada' },
    { id: 'ann', name: 'Printed ann' },
  ]);
});
