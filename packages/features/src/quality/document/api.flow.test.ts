import { createHash } from 'node:crypto';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import { dayAt } from '@perennial/domain/time/china';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { withdrawApproval } from '../../platform/approval/actions/withdraw.ts';
import { day, openLearners } from '../../testing/learners.ts';
import { chooseSettings } from '../../testing/settings.ts';
import { stepJobs } from '../../testing/step-jobs.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
});
afterAll(() => t.close());

const acme = { audience: { customers: ['acme'], roles: ['business-user'] } };
const shown = async (no: string, as = 'ann') => (await t.get(as, `documents/${no}`)).json;
const statesOf = async (no: string, as = 'ann') => (await shown(no, as)).revisions.map(({ state }) => state);

test.each(['recall', 'discard'])('%s withdraws the open approval', async (step) => {
  const no = await t.draft(acme);
  await t.post('ann', `documents/${no}/submit`);
  await t.post('ann', `documents/${no}/${step}`, { reason: 'too early' });
  const signal = vi.fn();
  const client = { workflow: { getHandle: () => ({ signal }) } };
  const deps = { store: t.store, now: () => t.clock.now, client };
  await stepJobs('offer-withdrawal', deps, (job) => withdrawApproval(deps, job));
  expect(signal.mock.calls.map(([, command]) => command)).toMatchObject([
    { id: `withdraw:${no}.review.1`, body: { reason: '该版本已撤回或放弃，无须再签署。' } },
  ]);
});

test('a revision needs a review and an approval by two people who did not write it', async () => {
  const no = await t.draft(acme);
  await t.post('mei', `documents/${no}/draft`, { text: 'Count twice.' });
  await t.post('ann', `documents/${no}/submit`, { reviewer: 'engineer', approver: 'engineer' });
  expect((await t.post('ann', `documents/${no}/draft`, { text: 'x' })).json.detail).toMatch(/Recall it/);
  expect((await t.sign('ann', no)).json.errors).toMatchObject([{ code: 'person.author' }]);
  expect((await t.sign('mei', no)).json.errors).toMatchObject([{ code: 'person.barred' }]);

  await t.post('ann', `documents/${no}/recall`, { reason: 'no other engineer' });
  await t.post('ann', `documents/${no}/submit`, { reviewer: 'lead', approver: 'lead' });
  expect((await t.sign('lei', no)).status).toBe(200);
  expect(await statesOf(no)).toEqual(['in-approval']);
  expect((await t.sign('lei', no)).json.errors).toMatchObject([{ code: 'person.barred' }]);
  expect((await t.get('ada', `documents/${no}`)).status).toBe(404);
  expect((await t.get('owen', 'approvals')).json.items).toEqual([]);

  await t.post('ann', `documents/${no}/recall`, { reason: 'QA approves' });
  await t.post('ann', `documents/${no}/submit`);
  await t.sign('lei', no, { verdict: 'reject', reason: 'Say when to count' });
  expect((await t.get('ann', `documents/${no}/revisions/1`)).json).toMatchObject({
    state: 'draft',
    text: 'Count twice.',
    returned: { by: 'lei', note: 'Say when to count' },
  });
  await t.approve(no);
  expect((await t.get('ada', `documents/${no}/revisions/1`)).json).toMatchObject({
    state: 'effective',
    text: 'Count twice.',
    review: { name: 'Printed lei' },
    approval: { name: 'Printed qiu' },
    sha256: createHash('sha256').update('Count twice.').digest('hex'),
  });
});

test('a future revision takes effect on its day without any job, and the old one is marked and kept', async () => {
  const no = await t.approve(await t.draft(acme));
  await t.post('ada', `documents/${no}/read`, { revision: 1 });
  const effectiveOn = dayAt(t.clock.now + 3 * day);
  await t.revise(no, { effectiveOn });
  expect(await statesOf(no)).toEqual(['effective', 'approved']);
  expect(await statesOf(no, 'ada')).toEqual(['effective']);
  expect((await t.post('ada', `documents/${no}/read`, { revision: 2 })).status).toBe(409);
  expect(await t.states(no)).toEqual({ ada: 'read' });

  t.clock.now += 3 * day;
  expect((await shown(no, 'ada')).revisions).toMatchObject([
    { state: 'superseded', keepUntil: effectiveOn.replace('2026', '2036') },
    { state: 'effective', effectiveAt: `${effectiveOn}T00:00:00.000+08:00` },
  ]);
  expect(await t.states(no)).toEqual({ ada: 'due' });
  expect((await t.post('ada', `documents/${no}/read`, { revision: 1 })).status).toBe(409);
  const read = await t.post('ada', `documents/${no}/read`, { revision: 2 });
  expect(read.json).toMatchObject({
    method: 'reading',
    reason: 'revision',
    documents: [{ no, revision: 2 }],
  });
  expect((await t.post('ada', `documents/${no}/read`, { revision: 2 })).json).toEqual(read.json);
  expect((await t.get('qiu', 'training?person=ada')).json.items).toEqual([]);

  const destroy = (revision: number) =>
    t.post('qiu', `documents/${no}/destroy`, { revision, reason: 'expired' });
  expect((await destroy(1)).json.detail).toMatch(/must be kept until 2036/);
  expect((await destroy(2)).status).toBe(409);
  await t.post('qiu', `documents/${no}/withdraw`, { reason: 'Module retired' });
  expect(await statesOf(no, 'ada')).toEqual(['superseded', 'withdrawn']);
  expect((await t.get('ada', `documents/${no}/revisions/1`)).json.text).toBe('# Count\nTwice.');
  expect(await t.states(no)).toEqual({ ada: 'lapsed' });
});

test('a file is kept under its hash, and an obsolete copy says so in its name', async () => {
  const file = await t.store.attachments.put(t.system, {
    bytes: Buffer.from('%PDF'),
    type: 'application/pdf',
    name: '手册.pdf',
  });
  const no = await t.approve(await t.draft({ ...acme, text: undefined, file: file.sha256 }));
  await t.revise(no);
  const { text, headers } = await t.get('ada', `documents/${no}/revisions/1/file`);
  expect([text, decodeURIComponent(headers.get('content-disposition'))]).toEqual([
    '%PDF',
    `attachment; filename*=UTF-8''SUPERSEDED-${no}-r1-手册.pdf`,
  ]);
});

test('a customer sees only what was distributed to it, and nothing of the distribution', async () => {
  const no = await t.approve(await t.draft(acme));
  const sees = async (as: string) => (await t.get(as, `documents/${no}`)).status === 200;
  expect(await Promise.all(['ada', 'owen', 'abe', 'bo', 'bea'].map(sees))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
  await t.revise(no);
  t.clock.now += 60_000;
  await t.post('qiu', `documents/${no}/settings`, {
    audience: { customers: ['*'] },
    reason: 'for everybody',
  });
  const { text, json } = await t.get('bo', `documents/${no}`);
  expect(json.revisions).toMatchObject([{ number: 2 }]);
  expect(text).not.toMatch(/acme|audience/);
  expect(await t.states(no, '', 'bo')).toEqual({ bo: 'due', bea: 'due' });
  expect(await t.states(no, '&customer=acme', 'bo')).toEqual({});
  expect(await t.states(no, '&person=bo', 'bea')).toEqual({ bea: 'due' });
});

test('somebody who joins later is notified once, then weekly while overdue, and past dates stay as they were', async () => {
  const no = await t.approve(await t.draft({ audience: { customers: ['bohai'], roles: ['picker'] } }));
  const before = dayAt(t.clock.now);
  t.clock.now += day;
  await t.person('bill', 'customer', 'bohai', { roles: ['picker'] });
  const mails = async () => {
    await t.sweep();
    const { items } = await t.store.deliveries.list(t.system, { limit: 200 });
    return items.filter(({ recipient, payload }) => recipient === 'bill' && payload.text.includes(no)).length;
  };
  expect([await t.states(no), await mails(), await mails()]).toEqual([{ bill: 'due' }, 1, 1]);
  t.clock.now += 15 * day;
  expect([await t.states(no), await mails(), await mails()]).toEqual([{ bill: 'overdue' }, 2, 2]);
  const overdueOn = dayAt(t.clock.now);
  t.clock.now += day;
  await t.person('bill', 'customer', 'bohai', { roles: ['driver'] });
  await t.sweep();
  expect(await t.states(no)).toEqual({});
  expect(await t.states(no, `&date=${overdueOn}`)).toEqual({ bill: 'overdue' });
  expect(await t.states(no, `&date=${before}`)).toEqual({});
  expect((await t.get('qiu', 'competence?date=2099-01-01')).status).toBe(422);
});

test('the owner is reminded of the periodic review until it is recorded', async () => {
  const no = await t.approve(await t.draft({ reviewMonths: 2 }));
  const reminders = async () => {
    await t.sweep();
    return (await t.mail(no)).map(({ recipient }) => recipient);
  };
  expect(await reminders()).toEqual([]);
  t.clock.now += 63 * day;
  expect([await reminders(), await reminders(), (await shown(no)).control.needsReview]).toEqual([
    ['ann'],
    ['ann'],
    true,
  ]);
  await t.post('qiu', `documents/${no}/review`, { reason: 'Still correct' });
  t.clock.now += 8 * day;
  expect([await reminders(), (await shown(no)).control.needsReview]).toEqual([['ann'], false]);
});

test.each([
  [{ text: undefined }, ['/text']],
  [{ file: 'a'.repeat(64) }, ['/text']],
  [{ text: undefined, file: 'a'.repeat(64) }, ['/file']],
  [{ effectiveOn: '2020-01-01' }, ['/effectiveOn']],
  [
    { owner: 'ada', audience: { customers: ['none'], people: ['who'] } },
    ['/owner', '/audience/people/0', '/audience/customers/0'],
  ],
  [{ causes: ['release/erp@9.9.9'] }, ['/causes/0']],
])('%j is refused with its fields', async (fields, paths) => {
  const { status, json } = await t.post('ann', 'documents', {
    title: 'x',
    type: 'manual',
    text: 'x',
    ...fields,
  });
  expect([status, json.errors.map(({ path }) => path)]).toEqual([422, paths]);
});

test('a repeated request adds one document, and a stale edit is refused', async () => {
  const add = async () =>
    (await t.post('ann', 'documents', { title: 'x', type: 'other', text: 'x' }, 'once')).json;
  const { no, rev } = await add();
  expect((await add()).no).toBe(no);
  await t.post('ann', `documents/${no}/draft`, { rev, text: 'y' });
  expect((await t.post('mei', `documents/${no}/draft`, { rev, text: 'z' })).json.code).toBe(
    'revision.conflict',
  );
});

test('in a small team, a lead’s revision is signed by the roles that the form names, and QA approves', async () => {
  const { store, clock, scopeOf } = t.world;
  await chooseSettings(store, { smallTeam: true });
  const [scope, expiresAt] = [scopeOf('administrator'), clock.now + day];
  for (const [person, role] of Object.entries({ lei: 'lead', mei: 'engineer', qiu: 'qa' })) {
    const course = { course: requiredCourse[role], version: '1', date: clock.now };
    await store.identity.training.add(scope, { person, ...course, expiresAt });
    await store.identity.grants.grant(scope, { person, role, from: clock.now, expiresAt, reason: 'test' });
  }
  const no = await t.draft(acme);
  const { seats } = (await t.get('lei', 'signers?roles=lead,qa&authors=lei,ann')).json;
  expect(seats.map(({ role }) => role)).toEqual(['engineer', 'qa']);
  await t.post('lei', `documents/${no}/submit`);
  expect((await t.sign('mei', no)).status).toBe(200);
  expect((await t.sign('qiu', no)).status).toBe(200);
  expect(await statesOf(no)).toEqual(['effective']);
});
