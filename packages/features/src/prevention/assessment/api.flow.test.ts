import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { aBody } from '../../testing/tenant.ts';
import { decide } from './actions/decide.ts';
import { followAssessment } from './actions/follow.ts';
import { assessmentEvidence } from './evidence.ts';
import { summarizeAssessments } from './queries/summary.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive({
    consulting: { included: true, entitlement: { unit: 'days', amount: 3, per: 'year' } },
  });
});
afterAll(() => t.close());

const open = async (more = {}) =>
  (await t.post('ann', '/v1/assessments', { site: 'acme-shanghai', kind: 'process', hours: 16, ...more }))
    .json;
const follow = async (no) => {
  await followAssessment(t.deps, { tenant: 'north', id: no });
  return (await t.say('ann', 'GET', `/v1/assessments/${no}`)).json;
};
const finding = (title, cost) => ({
  topic: 'data',
  title,
  observation: 'Seen',
  risk: 'high',
  recommendation: title,
  cost,
  annualBenefit: 900,
  assumptions: 'Guessed',
});

test('a draft has the site’s figures, says what was not measured, and holds its days until it is withdrawn', async () => {
  await t.post('ann', '/v1/tickets', aBody());
  t.clock.now += 1_000;
  const { no, figures } = await open();
  expect(figures).toMatchObject({
    'tickets': 1,
    'urgent-incidents': 1,
    'availability': null,
    'outages': null,
    'resolution-time': null,
  });
  expect((await open()).code).toBe('entitlement.exhausted');
  expect(
    (await t.post('ann', `/v1/assessments/${no}`, { topics: [{ id: 'security' }] })).json.errors[0].path,
  ).toBe('/topics/0/id');
  await t.post('ann', `/v1/assessments/${no}/withdraw`, { reason: 'not needed' });
  expect(await t.used('consulting')).toMatchObject({ reserved: 0, drawn: 0 });
});

test('an assessment is signed, delivered and decided, and accepted recommendations become actions once', async () => {
  const { no, topics } = await open();
  const post = async (as, verb, body = {}) => (await t.post(as, `/v1/assessments/${no}${verb}`, body)).json;
  await post('ann', '', {
    topics: topics.map(({ id }) => ({ id, rating: id === 'data' ? 'poor' : 'good' })),
  });
  expect((await post('ann', '/submit')).errors.map(({ path }) => path)).toEqual([
    '/summary',
    '/topics/3/rating',
  ]);
  await post('ann', '', {
    summary: 'Fair',
    findings: [finding('Review items', 100), finding('Buy scanners', 700)],
  });
  await post('ann', '/submit');
  expect((await post('ann', '', { summary: 'Changed' })).code).toBe('record.illegalTransition');
  await t.sign('mei', (await follow(no)).approval, { verdict: 'reject', reason: 'too thin' });
  expect(await follow(no)).toMatchObject({ state: 'draft', rejection: 'too thin' });

  await post('ann', '/submit');
  const { approval } = await follow(no);
  expect((await post('owen', '/decisions', { finding: 1, verdict: 'accepted' })).code).toBe('notFound');
  await t.sign('ann', approval);
  expect(await follow(no)).toMatchObject({ state: 'delivered', signature: { name: 'Printed ann' } });
  expect([(await t.mails(no)).map(({ recipient }) => recipient), (await t.used('consulting')).drawn]).toEqual(
    [['owen'], 2],
  );
  const query = { store: t.store, scope: t.scope, contract: { id: 'acme-2026' } };
  expect(await assessmentEvidence(query)).toMatchObject([{ kind: 'assessment', basis: 'signed' }]);

  expect((await post('ann', '/decisions', { finding: 1, verdict: 'accepted' })).code).toBe('auth.forbidden');
  for (const refused of [
    { finding: 3, verdict: 'accepted' },
    { finding: 2, verdict: 'declined' },
  ])
    expect((await post('owen', '/decisions', refused)).code).toBe('request.invalid');
  await post('owen', '/decisions', { finding: 2, verdict: 'declined', reason: 'too dear' });
  await Promise.all([1, 2].map(() => post('owen', '/decisions', { finding: 1, verdict: 'accepted' })));
  expect(
    (await post('owen', '/decisions', { finding: 1, verdict: 'declined', reason: 'after all' })).code,
  ).toBe('record.illegalTransition');
  const actions = async () =>
    (await t.store.improvements.list(t.scope)).items.map(({ what, owner }) => [what, owner]);
  expect(await actions()).toEqual([[`Review items (${no}/1)`, 'ann']]);
  const period = { contract: 'acme-2026', from: 0, to: Infinity, asOf: t.clock.now };
  const summary = await summarizeAssessments(t.store, t.scope, period);
  expect(summary).toMatchObject([
    { recommended: { count: 2, cost: 800 }, accepted: { count: 1, cost: 100, annualBenefit: 900 } },
  ]);

  // A request that dies after the decision leaves the action to the job.
  t.clock.now += 1_000;
  const dying = {
    ...t.deps,
    store: {
      ...t.store,
      improvements: { ...t.store.improvements, create: () => Promise.reject(new Error('killed')) },
    },
  };
  await expect(
    decide(dying, t.scope, await t.store.assessments.get(t.scope, no), { finding: 2, verdict: 'accepted' }),
  ).rejects.toThrow('killed');
  expect((await follow(no)).findings[1].decision.action).toMatch(/^A-/);
  expect([(await actions()).length, await summarizeAssessments(t.store, t.scope, period)]).toEqual([
    2,
    summary,
  ]);
});
