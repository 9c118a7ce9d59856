/** An amendment changes only what was edited, from its own date. The expected amounts were worked out on paper. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { february, openFebruary } from '../../../testing/february.ts';
import { aBody } from '../../../testing/tenant.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary();
});
afterEach(() => t.close());

const fee = (yuan) => ({ annualFee: { currency: 'CNY', amount: yuan * 100 } });
const within = (target) => {
  const level = { clocks: [{ name: 'response', target, hours: '24x7' }] };
  return { levels: { ...february.levels, P1: level } };
};
const termsOn = async (date) => {
  const at = Date.parse(`${date}T12:00+08:00`);
  const { annualFee, levels, paymentDays } = await t.store.contracts.versionAt(t.scope, 'feb', at);
  return [annualFee.amount / 100, levels.P1.clocks[0].target.ms / 60_000, paymentDays];
};

let ownFile = february;
const doors = {
  'the form': async (edit, query) => {
    const { file, editedFrom } = await t.get('contracts/feb/source', 'lei');
    return t.post(`contracts?reason=agreed&editedFrom=${editedFrom}${query}`, { ...file, ...edit });
  },
  'the exported file': async (edit, query) =>
    t.post(`contracts?reason=agreed${query}`, {
      ...(await t.get('contracts/feb/source', 'lei')).file,
      ...edit,
    }),
  'the vendor’s own file': (edit, query) => {
    ownFile = { ...ownFile, ...edit };
    return t.post(`contracts?reason=agreed${query}`, ownFile);
  },
};

test.each(Object.entries(doors))('through %s, each amendment keeps its own date', async (_, amend) => {
  ownFile = february;
  await amend(within('30m'), '&effectiveFrom=2026-04-15');
  await amend(fee(240_000), '&effectiveFrom=2026-08-15');
  await amend(fee(180_000), '&effectiveFrom=2026-03-15');
  await amend({ paymentDays: 45 }, '');
  expect(
    await Promise.all(['03-02', '03-15', '04-15', '08-15'].map((day) => termsOn(`2026-${day}`))),
  ).toEqual([
    [120_000, 60, 45],
    [180_000, 60, 45],
    [180_000, 30, 45],
    [240_000, 30, 45],
  ]);
  const { annualFee, coming } = await t.get('contracts/feb?today=true');
  expect([annualFee.amount, coming.length]).toEqual([12_000_000, 3]);
  t.goTo('2027-02-14');
  // One month at ¥10,000, five at ¥15,000 and six at ¥20,000.
  expect((await t.get('contracts/feb/statement?period=2026-02-15..2027-02-14')).closing).toBe(20_500_000);
});

test('a rise that is taken back no longer awaits the owner, whatever was entered in between', async () => {
  const amend = doors['the form'];
  await amend(fee(240_000), '&effectiveFrom=2026-08-15');
  await amend(fee(180_000), '&effectiveFrom=2026-04-15');
  await amend(fee(180_000), '&effectiveFrom=2026-08-15');
  const { items } = await t.get('contracts/feb/amendments');
  expect(items.map(({ version }) => version)).toEqual([3]);
});

test('the owner is asked about a back-dated rise of a contract that has been paid for', async () => {
  await t.post('contracts/feb/payments', { amount: 3_000_000, paidOn: '2026-02-20', reference: 'bank' });
  await doors['the form'](fee(180_000), '&effectiveFrom=2026-02-15');
  expect((await t.get('contracts/feb/amendments')).items).toMatchObject([{ state: 'unacknowledged' }]);
});

test('a ticket keeps the targets of its opening, unless the amendment is dated before it', async () => {
  const { no } = await t.post('tickets', aBody());
  t.world.clock.now += 60_000;
  const moved = async (query) =>
    (await t.post(`contracts?dryRun=true${query}`, { ...february, ...within('10m') })).items.map(
      ({ ticket }) => ticket,
    );
  expect(await moved('')).toEqual([]);
  expect(await moved('&effectiveFrom=2026-03-02')).toEqual([]);
  expect(await moved('&effectiveFrom=2026-03-01')).toEqual([no]);
});
