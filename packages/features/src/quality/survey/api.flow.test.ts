import { tick } from '@perennial/store/platform/erasure/testing/tick';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { erasePerson } from '../../platform/erasure/actions/erase.ts';
import { day, openLearners } from '../../testing/learners.ts';
import { satisfactionSummary } from './queries/satisfaction.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
  await t.person('abe', 'customer', 'acme', { preferredChannel: 'wecom', contacts: { wecom: 'abe-wx' } });
});
afterAll(() => t.close());

const send = async (fields = {}) =>
  (await t.post('lei', 'surveys', { contract: 'acme-2026', ...fields })).json.no;
const linksOf = async (no: string, person: string) =>
  (await t.mail(no))
    .filter(({ recipient, letter }) => recipient === person && letter)
    .map(({ letter }) => new URL(letter.url).pathname);
const open = (link: string) => t.world.as(undefined, 'GET', link);
const postForm = (link: string, fields: Record<string, string>) =>
  t.world.as(undefined, 'POST', link, {
    raw: `${new URLSearchParams(fields)}`,
    type: 'application/x-www-form-urlencoded',
  });
const proofOf = async (link: string) => /name="proof" value="(\w+)"/.exec((await open(link)).text)?.[1] ?? '';
const answer = (as: string, no: string, overall: number, comment?: string) =>
  t.post(as, `surveys/${no}/answer`, { scores: { overall }, comment });

test('no survey is sent under a contract that has not started', async () => {
  const { clock } = t.world;
  const today = clock.now;
  clock.now = Date.parse('2025-12-31T23:00:00+08:00');
  const { json } = await t.post('lei', 'surveys', { contract: 'acme-2026' });
  clock.now = today;
  expect(json.errors).toMatchObject([{ path: '/contract', code: 'notStarted' }]);
});

test('a link needs no sign-in, a scanner cannot answer it, and it takes one answer', async () => {
  const no = await send();
  expect(await send()).toBe(no);
  expect((await t.mail(no)).map(({ recipient, channel }) => `${recipient} ${channel}`).sort()).toEqual([
    'abe wecom',
    'ada email',
    'owen email',
  ]);
  const [link] = await linksOf(no, 'ada');
  const before = await t.store.surveys.get(t.system, no);
  expect(JSON.stringify(before)).not.toContain(link.split('/').at(-1));
  expect((await open(`${link}?overall=5`)).text).not.toMatch(/checked|<script/);
  const proof = await proofOf(link);
  for (const fields of [
    {},
    { overall: '5' },
    { proof },
    { proof, overall: '6' },
    { proof: 'x', overall: '5' },
  ])
    expect((await postForm(link, fields)).status).toBe(422);
  expect((await postForm(link, { proof, comment: '</textarea><b>' })).text).toContain(
    '&lt;/textarea&gt;&lt;b&gt;',
  );
  expect((await open(`${link}x`)).status).toBe(404);
  expect(await t.store.surveys.get(t.system, no)).toEqual(before);

  const both = await Promise.all(
    [1, 2].map(() => postForm(link, { proof, overall: '5', speed: '4', comment: 'Quick' })),
  );
  expect(both.map(({ status }) => status).sort()).toEqual([200, 409]);
  expect((await open(link)).text).toContain('You already answered this survey on 2026-01-05');
  expect((await answer('ada', no, 1)).json.code).toBe('survey.answered');
  expect((await t.get('lei', `surveys/${no}`)).json.figures).toMatchObject({
    answered: 1,
    responsePct: 33.3,
    means: { speed: 4, quality: null },
  });
});

test('a low score opens one follow-up, which tells colleagues nothing; the rest are reminded once, until it closes', async () => {
  const no = await send();
  await answer('abe', no, 2, 'Too slow');
  await t.sweep();
  const { items } = (await t.get('owen', 'improvements')).json;
  expect(items).toMatchObject([{ owner: 'lei', what: expect.stringContaining(no) }]);
  const { text, json } = await t.get('owen', `surveys/${no}`);
  expect(text + JSON.stringify(items)).not.toMatch(/abe|Too slow/);
  expect([
    json.mayAnswer,
    json.figures.lowScores,
    (await t.get('ada', `surveys/${no}`)).json.figures,
  ]).toEqual([true, 1, undefined]);
  expect((await t.get('bo', `surveys/${no}`)).status).toBe(404);

  for (const days of [7, 3]) {
    t.clock.now += days * day;
    await t.sweep();
  }
  const links = await linksOf(no, 'owen');
  expect([links.length, (await linksOf(no, 'ada')).length]).toEqual([2, 1]);
  for (const link of links) expect((await open(link)).status).toBe(200);
  t.clock.now += 4 * day;
  expect((await open(links[0])).text).toContain('This survey closed on 2026-01-19');
  expect((await answer('owen', no, 5)).json.code).toBe('survey.closed');
});

test('a plan sends each survey once, and the summary of an instant never changes', async () => {
  const { json } = await t.call('lei', 'PUT', 'survey-plans/acme-2026', { people: ['ada', 'owen'] });
  expect(json.next).toEqual({ kind: 'periodic', date: '2026-04-01' });
  expect(
    (await t.call('lei', 'PUT', 'survey-plans/acme-2026', { people: ['bea'] })).json.errors,
  ).toMatchObject([{ path: '/people/0' }]);
  const sentBy = async (at: string) => {
    t.clock.now = Date.parse(`${at}:00:00+08:00`);
    await t.sweep();
    await t.sweep();
    return (await t.get('lei', 'surveys')).json.items;
  };
  expect(await sentBy('2026-04-01T08')).toHaveLength(1);
  const [{ no }, ...earlier] = await sentBy('2026-04-01T09');
  expect(earlier).toHaveLength(1);
  await answer('ada', no, 4);
  const asOf = t.clock.now;
  const summary = () => satisfactionSummary(t.store, t.system, 'acme-2026', { from: 0, to: Infinity }, asOf);
  const first = await summary();
  expect(first).toMatchObject({
    invited: 5,
    answered: 3,
    responsePct: 60,
    mean: 3.67,
    satisfiedPct: 66.6,
    change: 0.5,
  });
  t.clock.now += day;
  await answer('owen', no, 5);
  expect(await summary()).toEqual(first);

  const scores = () => t.store.reports.ratings(t.system, { from: 0, to: t.clock.now + 1 });
  expect(await scores()).toHaveLength(4);
  // Surveys must not move a fee that was agreed on ticket ratings.
  const { version: _, ...contract } = await t.store.contracts.get(t.system, 'acme-2026');
  const draft = {
    ...contract,
    feeAdjustment: { terms: [{ id: 'score', metric: 'satisfaction', bands: [] }] },
  };
  await t.store.contracts.put(t.system, draft, { draft, reason: 'test' });
  expect(await scores()).toEqual([]);
  expect((await sentBy('2026-11-17T10')).map(({ kind }) => kind)).toEqual(['annual', 'periodic', 'periodic']);
});

test('erasure removes a person’s comment, links and name, and keeps the figures', async () => {
  const no = await send({ people: ['abe'] });
  const [link] = await linksOf(no, 'abe');
  const draft = await t.draft({ text: 'Ask Printed abe.' });
  const figures = async () => (await t.get('lei', 'satisfaction?contract=acme-2026')).json;
  const before = await figures();
  const as = (id: string) => ({
    ...t.system,
    actor: { id, kind: 'person', role: 'administrator', roles: ['administrator'] },
  });
  await t.store.erasures.ask(as('one'), 'abe', 'asked for it');
  await t.store.erasures.confirm(as('two'), 'abe');
  const deps = { store: t.store, now: () => t.clock.now, logger: console };
  do {
    while (await t.store.erasures.pending('north', 'abe'))
      await erasePerson(deps, { tenant: 'north', id: 'abe' });
  } while (await tick(t.store, as('one'), 'abe'));
  const left = [await t.get('lei', 'surveys'), await t.get('lei', `documents/${draft}/revisions/1`)];
  expect(left.map(({ text }) => text).join()).not.toMatch(/Too slow|Printed abe/);
  expect([(await open(link)).status, await figures()]).toEqual([404, before]);
});
