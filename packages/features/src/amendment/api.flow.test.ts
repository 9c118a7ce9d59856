import { afterAll, beforeAll, expect, test } from 'vitest';
import { february, openFebruary } from '../testing/february.ts';
import { stepJobs } from '../testing/step-jobs.ts';
import { notifyOwner } from './actions/notify.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
const runJobs = () => stepJobs('amendment-notice', t.deps, (job) => notifyOwner(t.deps, job));
const amendments = async () => (await t.get('contracts/feb/amendments')).items;
const withFee = (yuan, over = {}) => ({
  ...february,
  annualFee: { currency: 'CNY', amount: yuan * 100 },
  ...over,
});
const notices = async () => (await t.store.deliveries.list(t.scope, { ticket: 'feb', limit: 9 })).items;
const giveAddress = async (id) => {
  const person = await t.store.registers.get(t.scope, 'people', id);
  await t.store.registers.put(
    t.scope,
    'people',
    [{ ...person, contacts: { email: `${id}@example.com` } }],
    'known',
  );
};
beforeAll(async () => {
  t = await openFebruary();
  await t.answeredAfter(90);
  await giveAddress('lei');
});
afterAll(() => t.close());

test('without an owner to reach, whoever amends is asked to pass it on', async () => {
  await t.post('contracts?reason=goodwill', withFee(110_000));
  await runJobs();
  expect(await notices()).toMatchObject([
    { recipient: 'lei', payload: { text: expect.stringContaining('nobody there was notified') } },
  ]);
});

test('the owner is notified once of a better amendment, and signs nothing', async () => {
  await giveAddress('owen');
  await t.post('contracts?reason=goodwill', withFee(100_000));
  await runJobs();
  await notifyOwner(t.deps, { tenant: 'north', id: 'feb/3' });
  expect((await notices()).filter(({ recipient }) => recipient === 'owen')).toMatchObject([
    { payload: { text: expect.stringMatching(/from \S*110,000.00 to \S*100,000.00/) } },
  ]);
  expect(await amendments()).toEqual([]);
});

test('a worse one applies, and is unacknowledged until the owner confirms it', async () => {
  const applied = await t.post(
    'contracts?reason=agreed',
    withFee(240_000, { to: '2029-02-14', credits: undefined }),
  );
  expect(applied.created).toBe(true);
  expect(await amendments()).toMatchObject([
    { version: 4, state: 'unacknowledged', clauses: ['term', 'credits', 'fee'] },
  ]);
  await runJobs();
  const [{ approval }] = await amendments();
  expect(JSON.stringify(await t.get(`approvals/${approval}`))).toContain(
    '年服务费由 ¥100,000.00 改为 ¥240,000.00',
  );
  await expect(t.sign(approval, 'lei')).rejects.toThrow();

  const challenge = await t.post(
    `approvals/${approval}/challenge`,
    { verdict: 'reject', reason: 'never agreed' },
    'owen',
  );
  await t.post(`approvals/${approval}/sign`, t.answerTo(challenge, 'owen'), 'owen');
  const [again] = (await t.post('contracts/feb/amendments/request', { version: 4 }, 'owen')).items;
  expect(again).toMatchObject({ state: 'objected', isPending: true });
  await t.sign(again.approval);
  expect(await amendments()).toMatchObject([{ state: 'acknowledged' }]);
  await expect(t.post('contracts/feb/amendments/request', { version: 4 })).rejects.toThrow(
    'needs no acknowledgement',
  );
});

test('the owner downloads the signed paper, until it is removed; another customer never does', async () => {
  const { sha256 } = await t.store.attachments.put(t.scope, {
    bytes: Buffer.from('sealed'),
    type: 'text/plain',
    name: '合同.txt',
  });
  const download = (as) =>
    t.world.app.request(`/v1/contracts/feb/papers/${sha256}`, {
      headers: { authorization: `Bearer ${t.secretOf(as)}` },
    });
  await expect(t.post('contracts/feb/papers', { sha256: 'a'.repeat(64) })).rejects.toThrow('/sha256');
  const { no } = await t.post('contracts/feb/papers', { sha256 });
  expect(await (await download('owen')).text()).toBe('sealed');
  expect((await download('bo')).status).toBe(404);
  await t.post('contracts/feb/papers/remove', { no, reason: 'wrong file' });
  expect((await download('owen')).status).toBe(404);
});
