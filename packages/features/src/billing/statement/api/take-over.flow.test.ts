/** The accounts of a format 7 store, which had no ledger. */
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { withClient } from '@perennial/store/core/bulk-client';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { february, openFebruary } from '../../../testing/february.ts';
import { gates } from '../gates.ts';
import { confirmationOf } from '../queries/confirmation.ts';
import { draftStatement } from '../queries/read.ts';

const period = { name: '2026-02-15..2026-05-14', from: '2026-02-15', to: '2026-05-14' };
const owner = { customer: 'acme', contract: 'feb' };
const fee = {
  id: `fee/${period.name}/2026-02-15`,
  kind: 'fee',
  date: '2026-02-15',
  amount: 3_000_000,
  about: period.name,
  link: '/contracts/feb',
};
let t: Awaited<ReturnType<typeof openFebruary>>;
let signed: { hash: string };

const paid = async (amount, paidOn, reversedOn?) => {
  const { no } = await t.store.payments.create(t.scope, {
    ...owner,
    amount,
    paidOn,
    reversedOn,
    reference: 'bank',
    openedAt: 0,
  });
  return {
    id: no,
    kind: 'payment',
    date: paidOn,
    amount: -amount,
    about: no,
    reference: 'bank',
    link: '/statements/feb#payments',
  };
};
const confirmed = async (ledger, closing) => {
  const head = {
    ...owner,
    customerName: 'Acme',
    currency: 'CNY',
    timeZone: 'Asia/Shanghai',
    period,
    through: period.to,
  };
  const text = canonicalText({ ...head, opening: 0, lines: ledger, totals: {}, closing });
  const openedAt = t.world.clock.now;
  const record = await t.store.statements.create(t.scope, {
    ...owner,
    ...period,
    text,
    hash: textHash(text),
    ledger,
    openedAt,
  });
  const words = { title: record.no, statement: { 'zh-CN': '确认', 'en': 'Confirmed' }, summary: 'statement' };
  const author = { id: 'system', name: 'Perennial' };
  await t.sign(
    (await requestSignature(t.deps, t.scope, { ...confirmationOf(record), ...words, author, openedAt }))
      .record.no,
  );
  return record;
};

beforeAll(async () => {
  t = await openFebruary();
  t.goTo('2026-10-01');
  // That release signed whatever was submitted.
  vi.spyOn(gates.statement, 'whyStale').mockResolvedValue(false);
  vi.spyOn(gates.statement.facts, 'describe').mockResolvedValue(undefined);
  const mistyped = await paid(864_000, '2026-03-05', '2026-10-01');
  await confirmed([fee, mistyped], 2_136_000);
  signed = await confirmed([fee, mistyped, await paid(86_400, '2026-03-05')], 2_049_600);
  await paid(1_000, '2026-04-01');
  await t.post('contracts?reason=agreed', { ...february, instalments: 'year' });
  vi.restoreAllMocks();
  t.goTo('2026-10-02');
  await withClient(t.world.uri, (client) =>
    client
      .db()
      .collection('storeInfo')
      .updateOne({}, { $set: { format: 7 } }),
  );
  await t.store.ensureIndexes();
});
afterAll(() => t.close());

test('the ledger reproduces the confirmed statement, with its mistake', async () => {
  const stored = await t.get(`contracts/feb/statement?period=${period.name}`);
  expect(stored).toMatchObject({ state: 'confirmed', hash: signed.hash, closing: 2_049_600 });
  const { statement } = await draftStatement(
    t.store,
    t.scope,
    february,
    { period: period.name },
    t.world.clock.now,
  );
  expect(statement).toMatchObject({ opening: 0, lines: stored.lines, closing: stored.closing });
});

test('the next statement opens with that balance, and corrects it', async () => {
  expect(await t.get('contracts/feb/statement?period=2026-05-15..2026-08-14')).toMatchObject({
    opening: 2_049_600,
    lines: [
      { amount: 864_000, reversedOn: '2026-10-01' },
      { amount: -1_000 },
      { kind: 'fee', amount: 3_000_000 },
    ],
  });
});

test('every difference from what that release showed is listed', async () => {
  const { upgradeDifferences } = await t.get('receivables', 'lei');
  expect(upgradeDifferences.map(({ date, kind, amount }) => `${date} ${kind} ${amount}`).sort()).toEqual([
    '2026-02-15 fee -12000000',
    '2026-02-15 fee 3000000',
    '2026-03-05 payment 864000',
    '2026-05-15 fee 3000000',
    '2026-08-15 fee 3000000',
    '2026-10-01 payment -864000',
  ]);
});
