import { eachService } from '@perennial/domain/contracts/entitlement/each-service';
import { dayAt } from '@perennial/domain/time/china';
import ICAL from 'ical.js';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { day, openLearners } from '../../testing/learners.ts';
import { aContract } from '../../testing/tenant.ts';
import { documentEvidence } from '../document/evidence.ts';
import { trainingEvidence } from './evidence.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
});
afterAll(() => t.close());

const audience = { customers: ['acme'], roles: ['business-user', 'administrator'] };
const addCourse = (id: string, fields = {}) =>
  t.post('ann', 'courses', { id, title: `Course; ${id}, 一`, audience, ...fields });
const plan = (course: string, fields = {}) =>
  t.post('ann', 'training-sessions', {
    course,
    customer: 'acme',
    startsAt: new Date(t.clock.now).toISOString(),
    ...fields,
  });
const results = (no: string, scores: object, as = 'ann') =>
  t.post(as, `training-sessions/${no}/results`, {
    results: Object.entries(scores).map(([person, score]) => ({ person, score })),
  });
const hold = async (course: string, scores: object, fields = {}) => {
  t.clock.now += 60_000;
  const { no } = (await plan(course, { attendees: Object.keys(scores), ...fields })).json;
  return (await results(no, scores)).json;
};

test('invitations are calendar events that a change updates and a cancellation removes', async () => {
  await addCourse('invite');
  const startsAt = new Date(t.clock.now + day).toISOString();
  const { no, attendees } = (await plan('invite', { startsAt, location: 'Room 1, 三楼' })).json;
  expect(attendees.map(({ person }) => person)).toEqual(['abe', 'ada']);
  expect((await results(no, { ada: 90, abe: 90 })).json.detail).toMatch(/has not started/);
  await t.post('ann', `training-sessions/${no}`, {
    minutes: 30,
    attendees: ['ada', 'owen'],
    reason: 'shorter',
  });
  await t.post('ann', `training-sessions/${no}/cancel`, { reason: 'ill' });
  await t.sweep();
  const events = (await t.mail(no)).map(({ recipient, payload: { calendar } }) => {
    const event = new ICAL.Event(ICAL.Component.fromString(calendar.content).getFirstSubcomponent('vevent'));
    expect([event.summary, event.location, event.startDate.toJSDate().toISOString()]).toEqual([
      'Course; invite, 一',
      'Room 1, 三楼',
      startsAt,
    ]);
    return {
      uid: event.uid,
      text: `${event.sequence} ${recipient} ${calendar.method} ${event.duration.toSeconds() / 60}`,
    };
  });
  const past = await plan('invite', { startsAt: new Date(t.clock.now - day).toISOString() });
  expect(await t.mail(past.json.no)).toEqual([]);
  expect(new Set(events.map(({ uid }) => uid)).size).toBe(1);
  expect(events.map(({ text }) => text).sort()).toEqual([
    '0 abe REQUEST 120',
    '0 ada REQUEST 120',
    '0 ann REQUEST 120',
    '1 abe CANCEL 30',
    '1 ada REQUEST 30',
    '1 ann REQUEST 30',
    '1 owen REQUEST 30',
    '2 ada CANCEL 30',
    '2 ann CANCEL 30',
    '2 owen CANCEL 30',
  ]);
});

test('reading makes nobody competent; passing does, until it expires or is found ineffective', async () => {
  const manual = await t.approve(await t.draft({ audience }));
  await addCourse('stock', { documents: [manual], validMonths: 2 });
  await t.post('ada', `documents/${manual}/read`, { revision: 1 });
  expect(await t.states('stock')).toEqual({ ada: 'due', abe: 'due' });
  const { no } = await hold('stock', { ada: 80, abe: 79.5, owen: null });
  expect(await t.states('stock')).toEqual({ ada: 'competent', abe: 'due' });
  expect((await results(no, { ada: 80, abe: 100, owen: null })).status).toBe(409);
  expect((await t.get('abe', `training-sessions/${no}`)).json.attendees).toMatchObject([
    { person: 'abe', score: 79.5 },
  ]);
  expect((await t.get('qiu', 'training?person=ada')).json.items).toMatchObject([
    {
      course: 'stock',
      assessment: { score: 80, passMark: 80 },
      documents: [{ no: manual, revision: 1 }],
      trainer: 'ann',
    },
  ]);
  expect((await t.post('owen', `training/${no}.ada/confirm`)).status).toBe(404);
  expect((await t.post('ada', `training/${no}.ada/confirm`)).json.confirmedAt).toBeDefined();

  const { attendees } = await hold('stock', { abe: 100 });
  const passedOn = dayAt(t.clock.now);
  t.clock.now += 40 * day;
  const evaluate = (as: string) =>
    t.post(as, `training/${attendees[0].record}/effect`, {
      method: 'error-rate',
      result: 'ineffective',
      note: 'Wrong lots',
    });
  expect([
    (await evaluate('bo')).status,
    (await evaluate('owen')).status,
    (await evaluate('qiu')).status,
  ]).toEqual([404, 200, 409]);
  expect(await t.states('stock')).toEqual({ ada: 'expiring', abe: 'due' });
  t.clock.now += 31 * day;
  expect(await t.states('stock')).toEqual({ ada: 'due', abe: 'overdue' });
  expect(await t.states('stock', `&date=${passedOn}`)).toEqual({ ada: 'competent', abe: 'competent' });

  const query = {
    store: t.store,
    scope: { ...t.system, customer: 'acme' },
    contract: aContract('acme'),
    asOf: t.clock.now,
  };
  expect((await trainingEvidence(query)).map(({ title }) => title.en)).toContain(
    'Course; stock, 一: 1 of 2 passed',
  );
  expect(await documentEvidence(query)).toMatchObject([{ id: `document/${manual}.1`, basis: 'signed' }]);
  expect(
    await documentEvidence({
      ...query,
      scope: { ...t.system, customer: 'bohai' },
      contract: aContract('bohai'),
    }),
  ).toEqual([]);
});

test('only a revision that requires it makes retraining due, and a session can teach it ahead', async () => {
  const manual = await t.approve(await t.draft());
  await addCourse('labels', { documents: [manual] });
  await hold('labels', { ada: 90, abe: 90 });
  await t.revise(manual, { retraining: false });
  expect(await t.states('labels')).toEqual({ ada: 'competent', abe: 'competent' });
  await t.revise(manual, { effectiveOn: dayAt(t.clock.now + 2 * day) });
  expect((await hold('labels', { ada: 90 }, { upcoming: true })).documents).toMatchObject([{ revision: 3 }]);
  t.clock.now += 2 * day;
  expect(await t.states('labels')).toEqual({ ada: 'competent', abe: 'due' });
});

test('a regulation is traced through its document and course to the last reader', async () => {
  const manual = await t.approve(await t.draft({ audience: { customers: ['*'], roles: ['business-user'] } }));
  await addCourse('udi', { documents: [manual], audience: { people: ['abe'] } });
  await addCourse('recall', { audience: { people: ['ada'] } });
  await hold('udi', { abe: 90 });
  const add = (affects: object) =>
    t.post('ann', 'regulations', {
      id: 'udi-3',
      title: { zh: '三期', en: 'Phase 3' },
      source: 'NMPA',
      effectiveOn: '2027-06-01',
      affects,
      customers: ['acme', 'bohai'],
      change: { impact: 'labels', rollbackPlan: 'the old ones' },
    });
  expect((await add({ documents: ['DOC-9'], courses: ['none'] })).json.errors).toHaveLength(2);
  await add({ documents: [manual], courses: ['recall'] });
  const trace = async (as = 'qiu') => {
    const { affected, open, sites } = (await t.get(as, 'regulations/udi-3')).json;
    const lines = affected.map(({ id, state, people }) =>
      [id, state, ...people.map((one) => one.person + (one.doneAt ? '+' : ''))].join(' '),
    );
    return [open - sites.length, ...lines.sort()];
  };
  expect(await trace()).toEqual([2, `${manual} open`, 'recall open']);
  await t.sweep();
  expect((await t.mail(manual)).map(({ payload }) => payload.subject)).toContain(
    `${manual} is affected by regulation/udi-3`,
  );
  await t.revise(manual);
  await t.post('ann', 'courses/recall', { retraining: false, reason: 'One slide changed' });
  expect(await trace()).toEqual([3, `${manual} updated ada bea`, 'recall updated', 'udi updated abe']);
  expect((await trace('bo')).slice(1)).toEqual([`${manual} updated bea`]);
  await t.post('ada', `documents/${manual}/read`, { revision: 2 });
  await hold('udi', { abe: 90 });
  expect(await trace()).toEqual([1, `${manual} updated ada+ bea`, 'recall updated', 'udi updated abe+']);
  await t.post('bea', `documents/${manual}/read`, { revision: 2 });
  expect((await trace())[0]).toBe(0);
});

test('a release flags its documents and courses until each has answered it', async () => {
  const manual = await t.approve(await t.draft());
  await addCourse('picking');
  await hold('picking', { ada: 90 });
  const words = { zh: '拣货', en: 'Picking' };
  const release = {
    product: 'erp',
    version: '2.0.0',
    kind: 'feature',
    from: '<2.0.0',
    title: words,
    notes: words,
  };
  expect((await t.post('ann', 'releases', { ...release, affects: { courses: ['none'] } })).status).toBe(422);
  await t.post('ann', 'releases', { ...release, affects: { documents: [manual], courses: ['picking'] } });
  const waiting = () =>
    Promise.all(
      [`documents/${manual}`, 'courses/picking'].map(
        async (path) => (await t.get('ann', path)).json.control.openCauses,
      ),
    );
  expect(await waiting()).toEqual([['release/erp@2.0.0'], ['release/erp@2.0.0']]);
  t.clock.now += 60_000;
  await t.post('qiu', `documents/${manual}/review`, { reason: 'Nothing in it changes' });
  await t.post('ann', 'courses/picking', { retraining: true, reason: 'New screen' });
  expect([await waiting(), (await t.states('picking')).ada]).toEqual([[[], []], 'due']);
});

test('results are refused for strangers, for oneself, when incomplete, and from a trainer where they let people sign', async () => {
  await addCourse('signing', { audience: { people: ['owen'] } });
  expect((await addCourse('signing')).status).toBe(422);
  expect((await plan('signing', { attendees: ['bea', 'ann'] })).json.errors.map(({ code }) => code)).toEqual([
    'unknown',
    'self',
  ]);
  const { no } = (await plan('signing', { customer: undefined, attendees: ['qiu', 'mei'] })).json;
  expect((await results(no, { qiu: 90, mei: 90 })).json.detail).toMatch(/Only QA or an administrator/);
  const refusals = async (marks) => (await results(no, marks, 'qiu')).json.errors.map(({ code }) => code);
  expect(await refusals({ qiu: 90, mei: 90 })).toEqual(['self']);
  expect(await refusals({ ada: 90 })).toEqual(['unknown', 'required', 'required']);
  expect((await t.get('owen', `training-sessions/${no}`)).status).toBe(404);
});

test('a session draws on the contract, and a cancelled one gives its unit back', async () => {
  const training = {
    included: true,
    entitlement: { unit: 'count', amount: 1, per: 'year' },
    atZero: 'refuse',
  };
  await t.store.contracts.put(
    t.system,
    aContract('bohai', { services: { ...eachService(() => ({ included: false })), training } }),
    {
      reason: 'training',
    },
  );
  const one = () => plan('stock', { customer: 'bohai', attendees: ['bea'] });
  const { no } = (await one()).json;
  expect((await one()).json.code).toBe('entitlement.exhausted');
  await t.post('ann', `training-sessions/${no}/cancel`, { reason: 'ill' });
  expect((await one()).status).toBe(201);
});

test('results are imported from a spreadsheet, wholly or not at all', async () => {
  await addCourse('sheet');
  await t.person('una', 'customer', 'acme', { name: '王芳 Wang Fang' });
  await t.person('uma', 'customer', 'acme', { name: '王芳' });
  const { no } = (await plan('sheet', { attendees: ['una', 'uma'] })).json;
  const send = async (rows: string[], query = '') =>
    (
      await t.upload(
        'ann',
        `training-sessions/${no}/results/import${query}`,
        ['工号,姓名,成绩,出勤', ...rows].join('\n'),
      )
    ).json;
  const bad = await send([',王芳,90,', 'uma,Wang Fang,90,', 'una,,,', 'una,,101,', 'una,,90,否', 'bea,,90,']);
  expect(bad.errors.map(({ line, path }) => `${line}${path}`)).toEqual([
    '2/person',
    '3/person',
    '4/score',
    '5/score',
    '6/score',
    '7/person',
  ]);
  expect((await send(['una,,90,'], '?dryRun=true')).errors).toMatchObject([{ code: 'required' }]);
  const good = ['E07,wang fang,９２.５分,是', 'UMA,王芳,,请假'];
  expect((await send(good, '?dryRun=true')).results).toMatchObject([{ score: 92.5 }, { score: null }]);
  expect((await send(good)).dryRun).toBe(false);
  expect((await t.get('ann', `training-sessions/${no}`)).json.attendees).toMatchObject([
    { record: `${no}.una` },
    { attended: false },
  ]);
});
