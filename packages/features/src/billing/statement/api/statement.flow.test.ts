/** One year of money, from the first instalment to the renewal. The expected amounts were worked out on paper. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { submitReview } from '../../../customers/annual-review/actions/submit.ts';
import { february, openFebruary } from '../../../testing/february.ts';
import { itemText } from '../report/lines.ts';

const [first, second] = ['2026-02-15..2026-05-14', '2026-05-15..2026-08-14'];
const payment = { amount: 2_000_000, paidOn: '2026-02-28', reference: 'bank 1' };
let t: Awaited<ReturnType<typeof openFebruary>>;
beforeAll(async () => {
  t = await openFebruary();
  for (const minutes of [10, 90, 90, 90]) await t.answeredAfter(minutes);
});
afterAll(() => t.close());

const statement = (period, contract = 'feb') => t.get(`contracts/${contract}/statement?period=${period}`);
const entries = ({ lines }) => lines.map(({ date, kind, amount }) => `${date} ${kind} ${amount}`);
const statusOf = async (as, path, body) => (await t.say(as, 'POST', `/v1/${path}`, body)).status;
const credits = async () => (await t.get('credits')).items.toReversed();

test('a statement has the instalment, the capped credits and each payment once', async () => {
  await t.post('contracts/feb/payments', payment);
  expect(await statusOf('lei', 'contracts/feb/payments', payment)).toBe(409);
  const found = await statement(first);
  expect(entries(found)).toEqual([
    '2026-02-15 fee 3000000',
    '2026-02-28 payment -2000000',
    '2026-03-01 credit -20000',
    '2026-03-01 credit -20000',
    '2026-03-01 credit -10000',
  ]);
  expect(found).toMatchObject({ opening: 0, closing: 950_000, state: 'draft' });
  expect(found.lines[2].link).toBe('/tickets/T-1002');
});

test('a credit stays disputed until the customer ends the dispute', async () => {
  const { id } = (await credits())[1];
  const shown = async () => [
    (await statement(first)).lines[3].state,
    (await t.store.quarterlyReports.read(t.scope, { contract: 'feb', period: first })).text.includes(
      '"disputed"',
    ),
  ];
  await t.giveAddress('lei');
  await t.post(`credits/${id}/dispute`, { reason: 'too little' }, 'owen');
  expect(await t.mailAbout(id)).toMatchObject([
    { recipient: 'lei', payload: { text: expect.stringContaining('too little') } },
  ]);
  expect(await t.post(`credits/${id}/agree`, { reason: 'it is right' })).toMatchObject({
    state: 'agreed',
    disputedByCustomer: true,
  });
  await t.post(`credits/${id}/apply`, { reason: 'offset', invoice: '4711' });
  expect(await statusOf('lei', `credits/${id}/end-dispute`, { reason: 'enough' })).toBe(403);
  // The vendor issued the owner's key.
  expect(await statusOf('owen', `credits/${id}/end-dispute`, { reason: 'enough' })).toBe(403);
  expect(await shown()).toEqual(['disputed', true]);
  const key = (await t.store.keys.list(t.scope)).find(({ person }) => person === 'owen');
  await t.store.keys.authorise(t.world.scopeOf('acme'), key.id, true, 'our own');
  await t.post(`credits/${id}/end-dispute`, { reason: 'explained' }, 'owen');
  expect(await shown()).toEqual(['applied', false]);
  expect(await statusOf('owen', `credits/${id}/end-dispute`, { reason: 'again' })).toBe(409);
});

test.each([
  { amount: 0 },
  { amount: 1.5 },
  { paidOn: '2026-03-02' },
  { paidOn: '2026-02-30' },
  { reference: ' ' },
])('a payment with %j is refused', async (over) => {
  expect(await statusOf('lei', 'contracts/feb/payments', { ...payment, ...over })).toBe(422);
});

test('only the customer’s owner confirms, and no period after the term is billed ahead', async () => {
  expect(await statusOf('lei', 'contracts/feb/statement', { period: '2027-03' })).toBe(409);
  t.goTo('2026-05-20');
  const { approval } = await t.post('contracts/feb/statement', { period: first });
  await expect(t.sign(approval, 'lei')).rejects.toThrow();
  await t.sign(approval);
  expect(await statement(first)).toMatchObject({ state: 'confirmed', signer: { name: 'Printed owen' } });
});

test('a later change leaves the confirmed statement alone, and shows in the next', async () => {
  await t.store.quarterlyReports.seal(t.scope, { contract: 'feb', period: first });
  expect(await statusOf('lei', 'contracts/feb/corrections', { report: first, reason: 'none' })).toBe(409);
  const before = await statement(first);
  await t.sign(
    (await t.post(`credits/${(await credits())[2].id}/waive`, { reason: 'our own outage' })).approval,
  );
  await t.post('contracts/feb/payments/reverse', { no: 'PY-1001', reason: 'bounced' });
  expect(await statement(first)).toEqual(before);
  const next = await statement(second);
  expect(entries(next)).toEqual([
    '2026-05-15 adjustment 10000',
    '2026-05-15 adjustment 2000000',
    '2026-05-15 fee 3000000',
  ]);
  expect(itemText(next.lines[1], 'zh-CN')).toBe('已确认期间的调整 · 冲销 2026-02-28 的收款 · bank 1');
  expect(next).toMatchObject({ opening: 950_000, closing: 5_960_000 });
});

test('a finalised report that no longer holds is flagged, and its correction refers to it', async () => {
  const [flagged] = (await t.get('contracts/feb/signed-reports')).items;
  expect(flagged.differences).toMatchObject([{ signed: 50_000, now: 40_000 }]);
  const body = { report: first, reason: 'a credit was waived' };
  const { report: period } = await t.post('contracts/feb/corrections', body);
  expect(await t.post('contracts/feb/corrections', body)).toEqual({ report: period });
  const { report, review } = await t.store.quarterlyReports.review(t.scope, { contract: 'feb', period });
  expect(report.corrects).toMatchObject({ report: first, hash: flagged.hash });
  expect(review.state).toBe('asked');
  expect((await t.get('contracts/feb/signed-reports')).items).toMatchObject([
    { hash: flagged.hash, correction: { report: period, isSigned: false } },
    { corrects: first, differences: [] },
  ]);
});

test('a signed renewal applies at its price alone, and carries the agreed credit over', async () => {
  const { deps, scope, signed } = t;
  await t.post(`credits/${(await credits())[0].id}/agree`, { reason: 'ours' });
  t.goTo('2027-02-01');
  const input = {
    benefits: [],
    plan: [],
    options: [{ name: 'Faster', targetPercent: 50, feeChangePct: 10 }],
  };
  const review = await signed(await submitReview(deps, scope, 'feb.2026', input), ['pam', 'owen']);
  expect(
    await statusOf('lei', `annual-reviews/${review.no}/accept`, { option: 1 }),
    'no fee was stated',
  ).toBe(409);
  const { choice } = await t.post(`annual-reviews/${review.no}/accept`, {});
  expect(await t.get(`renewals/${choice.renewal}`)).toMatchObject({ state: 'pending', fee: 13_200_000 });
  const renewal = async () =>
    (await t.get('contract-years/feb.2026')).services
      .flatMap(({ obligations }) => obligations)
      .find(({ kind }) => kind === 'renewal').state;
  expect(await renewal()).not.toBe('done');

  await t.renewed(choice.renewal);
  const { file: draft } = await t.get(`annual-reviews/${review.no}/draft`, 'lei');
  expect(draft.levels.P1.clocks[0].target).toEqual({ ms: 1_800_000 });
  expect(await t.post('contracts', draft)).toMatchObject({ created: false });
  const annualFee = { currency: 'CNY', amount: 13_200_001 };
  t.goTo('2027-02-16');
  expect(await renewal()).toBe('done');
  expect(await statusOf('lei', 'contracts?reason=dearer', { ...draft, annualFee })).toBe(202);
  expect(entries(await statement('2027-02', draft.id))).toEqual([
    '2027-02-15 fee 3300000',
    '2027-02-15 carried -20000',
  ]);
  expect((await statement('2026-02-15..2027-02-14')).closing).toBe(11_980_000);
  expect((await statement(first)).state).toBe('confirmed');
});

test('a contract that replaces a first version with an earlier start applies from its own first day', async () => {
  const file = { ...february, id: 'gamma', customer: 'gamma' };
  await t.post('contracts', { ...file, from: '2026-12-01', annualFee: undefined });
  await t.post('contracts?reason=signed', file);
  expect((await t.get('contracts/gamma/statement', 'lei')).closing).toBe(12_000_000);
  for (const date of ['2026-03-01', '2027-01-01'])
    expect(await t.store.contracts.inForce(t.scope, 'gamma', Date.parse(date))).toMatchObject({ version: 2 });
});

test('a statement cannot be confirmed once a late payment has changed its balance, and the next one withdraws it', async () => {
  const submit = async () => (await t.post('contracts/feb/statement', { period: second })).approval;
  const outdated = await submit();
  await t.post('contracts/feb/payments', { ...payment, paidOn: '2026-06-01', reference: 'bank 2' });
  await expect(t.sign(outdated)).rejects.toThrow(/balance has changed/);
  const current = await submit();
  expect(await t.get(`approvals/${outdated}`)).toMatchObject({ state: 'expired' });
  expect(await t.get('contracts/feb/statement?no=ST-1002')).toMatchObject({ state: 'withdrawn' });
  await t.sign(current);
  expect(await statement(second)).toMatchObject({ state: 'confirmed', closing: 3_960_000 });
});
