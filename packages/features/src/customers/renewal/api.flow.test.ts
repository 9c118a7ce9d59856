import { serve } from '@perennial/cli/testing/serve';
import { terminal } from '@perennial/cli/testing/terminal';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { withdrawApproval } from '../../platform/approval/actions/withdraw.ts';
import { february, openFebruary } from '../../testing/february.ts';
import { stepJobs } from '../../testing/step-jobs.ts';
import { aBody } from '../../testing/tenant.ts';
import { stepYear } from '../contract-year/actions/step.ts';
import { coverTicket } from './actions/cover.ts';
import { followRenewal } from './actions/follow.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary();
  await t.post('contracts?reason=short', { ...february, to: '2026-03-31' });
  await t.giveAddress('lei');
});
afterEach(() => t.close());

const next = 'feb-2026-04-01';
const renew = (yuan, more = {}) => t.post('contracts/feb/renewal', { fee: yuan * 100, ...more });
const follow = async () => {
  while (await stepJobs('renewal', t.deps, (job) => followRenewal(t.deps, job)));
  return (await t.get('contracts/feb/renewal')).latest;
};
const offer = async (yuan, more?) => {
  await t.giveAddress('owen');
  await renew(yuan, more);
  return follow();
};
const withdraw = async (no) => {
  const sent = [];
  const client = { workflow: { getHandle: () => ({ signal: async (_, { id }) => sent.push(id) }) } };
  await stepJobs('offer-withdrawal', t.deps, (job) => withdrawApproval({ ...t.deps, client }, job));
  expect(sent).toEqual([`withdraw:${no}`]);
};
const duty = async (of = 'renewal') =>
  (await stepYear(t.deps, { tenant: 'north', id: 'feb.2026' })).year.obligations.find(
    ({ kind }) => kind === of,
  ).state;
const nextContract = () => t.store.contracts.get(t.scope, next);
const signedReview = async (input) => {
  const { no } = await t.post('contract-years/feb.2026/annual-reviews', input);
  return t.signed(await t.store.annualReviews.get(t.scope, no), ['pam', 'owen']);
};

test('a mistyped offer is replaced, and one confirmation of the second creates the next contract', async () => {
  const wrong = await offer(1_260_000);
  const [first, second] = await Promise.all([renew(126_000), renew(126_000)]);
  expect(second.no).toBe(first.no);
  const { approval } = await follow();
  await expect(t.sign(wrong.approval)).rejects.toThrow('no longer open');
  await withdraw(wrong.approval);
  expect(JSON.stringify(await t.get(`approvals/${approval}`))).toContain('增加 ¥6,000.00（5%）');
  expect([await nextContract(), await duty()]).toEqual([undefined, 'open']);

  await t.post('contracts?reason=tax', { ...february, to: '2026-03-31', tax: { percent: 6 } });
  await t.sign(approval);
  await expect(renew(130_000)).rejects.toThrow('just confirmed');
  expect(await follow()).toMatchObject({ state: 'confirmed', next });
  expect(await nextContract()).toMatchObject({
    from: '2026-04-01',
    to: '2027-03-31',
    annualFee: { amount: 12_600_000 },
    instalments: 'quarter',
  });
  expect(await nextContract()).not.toHaveProperty('tax');
  expect(await duty()).toBe('done');
  await expect(renew(130_000)).rejects.toThrow('already renewed');
});

test('a refusal and silence create no contract, and notify staff', async () => {
  const { no, approval } = await offer(150_000);
  await t.begin(approval);
  const challenge = await t.post(
    `approvals/${approval}/challenge`,
    { verdict: 'reject', reason: 'Too dear' },
    'owen',
  );
  await t.post(`approvals/${approval}/sign`, t.answerTo(challenge, 'owen'), 'owen');
  expect(await follow()).toMatchObject({ state: 'refused' });
  expect(await t.mailAbout(no)).toMatchObject([
    { recipient: 'lei', payload: { text: expect.stringContaining('Too dear') } },
  ]);

  const again = await offer(150_000);
  const asked = await t.store.approvals.get(t.scope, again.approval);
  const record = { ...asked, state: 'rejected', rev: asked.rev + 1 };
  await t.store.approvals.flush({
    workflowId: asked.workflow.id,
    runId: 'r',
    record,
    events: [],
    deliveries: [],
  });
  expect(await follow()).toMatchObject({ state: 'expired' });
  expect(await t.mailAbout(again.no)).toHaveLength(1);
  expect(await nextContract()).toBeUndefined();
});

test('a late renewal on paper needs no owner, covers the ticket of its days, and is settled by the paper', async () => {
  t.goTo('2026-04-02');
  const before = await t.post('tickets', aBody());
  t.goTo('2026-04-05');
  const within = await t.post('tickets', aBody());
  await expect(renew(126_000)).rejects.toThrow('no owner');
  await expect(renew(126_000, { from: '2026-03-31' })).rejects.toThrow('/from');
  const { next: id } = await renew(126_000, { onPaper: true, from: '2026-04-04' });
  expect(await follow()).toMatchObject({ state: 'entered', isUnconfirmed: true });

  const command = (workflowId, envelope) => t.world.flow.answer({ workflowId, envelope });
  await stepJobs('ticket-cover', t.deps, (job) => coverTicket({ ...t.deps, command }, job));
  expect(await t.get(`tickets/${before.no}`)).toMatchObject({ uncovered: true });
  const { record } = await t.store.tickets.get(t.scope, within.no);
  expect(record).toMatchObject({
    contract: { id },
    clocks: [{ name: 'response', dueAt: record.openedAt + 3_600_000 }],
  });
  expect(record).not.toHaveProperty('uncovered');

  const { sha256 } = await t.store.attachments.put(t.scope, {
    bytes: Buffer.from('sealed'),
    type: 'text/plain',
    name: '续约.txt',
  });
  await t.post(`contracts/${id}/papers`, { sha256 });
  expect((await t.get(`contracts/${id}/renewal`)).origin).toMatchObject({
    onPaper: true,
    isUnconfirmed: false,
  });
});

test('the owner confirms the corrected fee of a renewal on paper, never the mistyped one', async () => {
  const wrong = await offer(1_260_000, { onPaper: true });
  const { file } = await t.get(`contracts/${next}/source`, 'lei');
  await t.post('contracts?reason=typo', { ...file, annualFee: { currency: 'CNY', amount: 12_600_000 } });
  await expect(t.sign(wrong.approval)).rejects.toThrow('no longer open');
  await t.sign((await follow()).approval);
  expect(await follow()).toMatchObject({ state: 'confirmed', fee: 12_600_000, isUnconfirmed: false });
});

test('a correction and the signed paper each wake a renewal on paper at once', async () => {
  await offer(1_260_000, { onPaper: true });
  const { file } = await t.get(`contracts/${next}/source`, 'lei');
  await t.post('contracts?reason=typo', { ...file, annualFee: { currency: 'CNY', amount: 12_600_000 } });
  const { summary } = await t.store.approvals.get(t.scope, (await follow()).approval);
  expect(summary['zh-CN'].title).toContain('¥126,000.00');
  const { sha256 } = await t.store.attachments.put(t.scope, {
    bytes: Buffer.from('sealed'),
    type: 'text/plain',
  });
  await t.post(`contracts/${next}/papers`, { sha256 });
  expect(await follow()).toMatchObject({ state: 'entered' });
});

test('a loss ends the reminders and offers, keeps the debt, and can be undone', async () => {
  const { approval } = await offer(126_000);
  const review = await signedReview({});
  const { totals } = await t.get('contracts/feb/statement');
  await t.post('customers/acme/loss', { note: 'Phoned' });
  await withdraw(approval);
  expect(await duty()).toBe('done');
  expect((await t.get('contracts/feb/statement')).totals).toEqual(totals);
  expect((await t.get('customers/acme', 'lei')).health.isLost).toBe(true);
  await expect(t.post(`annual-reviews/${review.no}/accept`, {}, 'owen')).rejects.toThrow('does not offer');
  await expect(renew(126_000)).rejects.toThrow('lost');
  await t.post('customers/acme/loss/remove');
  expect(await duty()).toBe('open');
});

test('a review that raises the fee does not offer the old one, and its acceptance creates the contract', async () => {
  const { no } = await signedReview({ options: [{ name: '上调5%', feeChangePct: 5 }], autoApply: true });
  await expect(t.post(`annual-reviews/${no}/accept`, { option: 1 }, 'owen')).rejects.toThrow(
    'does not offer',
  );
  await t.renewed((await t.post(`annual-reviews/${no}/accept`, {}, 'owen')).choice.renewal);
  expect(await nextContract()).toMatchObject({ annualFee: { amount: 12_600_000 } });
});

test('the CLI records outside work, a loss, and a renewal at the same fee', async () => {
  const served = await serve(t.world.app);
  onTestFinished(served.close);
  const run = async (line) => {
    const { out, err } = await terminal()(
      '--intake',
      served.url,
      '--key',
      t.secretOf('lei'),
      ...line.split(' '),
    );
    return out + err;
  };
  const obligations = { schedule: { training: { dates: ['03-20'] } } };
  await t.post('contracts?reason=agreed', { ...february, to: '2026-03-31', obligations });
  const add = 'outside-work add feb --title Closing --category training --on';
  expect(await run(`${add} 2026-03-02`)).toContain('future');
  expect(await run(`${add} 2026-02-14`)).toContain('runs from');
  for (const _ of [1, 2]) expect(await run(`${add} 2026-02-20`)).toContain('OW-1001');
  expect(await duty('training')).toBe('done');
  await run('outside-work remove feb OW-1001');
  expect(await duty('training')).toBe('open');

  expect(await run('renewal lost acme')).toContain('is lost');
  await run('renewal lost acme --undo');
  await t.giveAddress('owen');
  expect(await run('renewal record feb --fee 12000000')).toContain('Renewed on paper');
  const { no, approval, isUnconfirmed } = await follow();
  expect([approval, isUnconfirmed]).toEqual([undefined, false]);
  expect(await t.mailAbout(no)).toMatchObject([{ recipient: 'owen' }]);
});
