/** Sending statements of a contract that charges 30,000 on 15 February and on 15 May. */
import { approvalText } from '@perennial/compose/approval';
import { afterAll, expect, test } from 'vitest';
import { openFebruary } from '../../../testing/february.ts';
import { statementMailNote } from '../queries/mail-note.ts';
import { statementDocument } from '../report/document.ts';

const t = await openFebruary();
afterAll(() => t.close());
t.goTo('2026-06-10');

const submit = (period) => t.post('contracts/feb/statement', { period });
const read = (query = '') => t.get(`contracts/feb/statement?${query}`);
const pay = (amount) => t.post('contracts/feb/payments', { amount, paidOn: '2026-06-10', reference: 'bank' });

test('the mail names the contract, later payments, the current bank account and the PDF', async () => {
  await pay(800_000);
  const sent = await submit('2026-Q1');
  expect(sent).toMatchObject({ closing: 3_000_000, paidSince: 800_000 });
  await t.post('payee', { accountName: '甬信', bank: '宁波银行', account: '3201 0122' });
  const record = await t.store.approvals.get(t.scope, sent.approval);
  const note = (await statementMailNote(t.store, record))('zh-CN');
  for (const confirmable of [true, undefined]) {
    const { text } = approvalText(
      { kind: 'reminded', actor: {} },
      { ...record, policy: { ...record.policy, confirmable } },
      { locale: 'zh-CN', url: '', isSigner: true, ownerName: 'Owen', note },
    );
    expect(text).toMatch(/此后已收到贵司付款 ¥8,000.00.*Agreed with Quirina.*3201 0122.*PDF/s);
  }
});

const dispute = async (period) => {
  const { no, approval } = await submit(period);
  await t.begin(approval);
  // A one-time code works only once.
  t.world.clock.now += 60_000;
  const challenge = await t.post(
    `approvals/${approval}/challenge`,
    { verdict: 'reject', reason: '少记一笔' },
    'owen',
  );
  await t.post(`approvals/${approval}/sign`, t.answerTo(challenge, 'owen'), 'owen');
  return no;
};

test('a dispute that only leads would read, who hear of it from the approval, is not undelivered', async () => {
  await t.giveAddress('lei');
  expect(await t.mailAbout(await dispute('2026-02-15..2026-02-28'))).toEqual([]);
});

test('a dispute reaches the bookkeeper, and shows beside every period', async () => {
  const lei = await t.store.registers.get(t.scope, 'people', 'lei');
  await t.store.registers.put(
    t.scope,
    'people',
    [{ ...lei, id: 'cai', roles: ['bookkeeper'], contacts: { email: 'cai@example.com' } }],
    'new',
  );
  const no = await dispute('2026-03-01..2026-03-31');
  expect(await t.mailAbout(no)).toMatchObject([
    { recipient: 'cai', payload: { text: expect.stringContaining('少记一笔') } },
  ]);
  expect((await t.store.accounts.read(t.scope, { contract: 'feb' })).latest).toMatchObject({
    no,
    objection: '少记一笔',
  });
});

test('a running period is confirmed up to today, and a later payment that day counts once', async () => {
  const { no, approval, hash, period } = await submit('2026-02-15..2027-02-14');
  expect(period.name).toBe('2026-02-15..2026-06-10');
  expect((await submit(period.name)).no).toBe(no);
  expect(await read()).toMatchObject({ no, state: 'pending' });
  await t.sign(approval);
  expect(await read()).toMatchObject({ no, state: 'confirmed' });
  await pay(200_000);
  for (const day of ['2026-06-10', '2026-06-11']) {
    t.goTo(day);
    for (const query of [`no=${no}`, `period=${period.name}`])
      expect(await read(query)).toMatchObject({
        state: 'confirmed',
        hash,
        closing: 5_200_000,
        paidSince: 200_000,
      });
    const running = await read();
    expect([running.closing, running.paidSince]).toEqual([5_000_000, undefined]);
  }
  expect(await submit('2026-06-11..2026-06-30')).toMatchObject({ opening: 5_200_000, closing: 5_000_000 });
});

test('a period that has not begun is not called settled', async () => {
  const loaded = await t.store.accounts.read(t.scope, { contract: 'feb', period: '2026-Q1' });
  const statement = { ...loaded.statement, through: '2025-12-31', closing: 0 };
  const { summary } = statementDocument({ ...loaded, statement }, 'en', { issuer: {}, nameOf: () => '' });
  expect(summary[0].lines[0]).toBe('This period begins on 2026-01-01. Nothing is due yet.');
});
