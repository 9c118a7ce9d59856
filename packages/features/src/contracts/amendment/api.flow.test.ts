import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { february, openFebruary } from '../../testing/february.ts';
import { chooseSettings } from '../../testing/settings.ts';
import { stepJobs } from '../../testing/step-jobs.ts';
import { notifyOwner } from './actions/notify.ts';
import { followPaper } from './actions/withdraw.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
const runJobs = () => stepJobs('amendment-notice', t.deps, (job) => notifyOwner(t.deps, job));
const amendments = async () => (await t.get('contracts/feb/amendments')).items;
const withFee = (yuan, over = {}) => ({
  ...february,
  annualFee: { currency: 'CNY', amount: yuan * 100 },
  ...over,
});
beforeAll(async () => {
  t = await openFebruary();
  await t.answeredAfter(90);
  await t.giveAddress('lei');
});
afterAll(() => t.close());

test.each([
  [240_000, 'request'],
  [60_000, 'notice'],
])('a preview of a fee of %d says what is owed, and that the owner gets a %s', async (yuan, ownerMail) => {
  expect(await t.post(`contracts?dryRun=true&effectiveFrom=${february.from}`, withFee(yuan))).toMatchObject({
    feeByYearEnd: { old: 12_000_000, next: yuan * 100 },
    ownerMail,
  });
});

test('without an owner to reach, whoever amends is asked to pass it on', async () => {
  await t.post('contracts?reason=goodwill', withFee(110_000));
  await runJobs();
  expect(await t.mailAbout('feb')).toMatchObject([
    { recipient: 'lei', payload: { text: expect.stringContaining('nobody there was notified') } },
  ]);
});

test('the owner is notified once of a better amendment, and signs nothing', async () => {
  await t.giveAddress('owen');
  await t.post('contracts?reason=goodwill', withFee(100_000));
  await runJobs();
  await notifyOwner(t.deps, { tenant: 'north', id: 'feb/3' });
  expect((await t.mailAbout('feb')).filter(({ recipient }) => recipient === 'owen')).toMatchObject([
    { payload: { text: expect.stringMatching(/from \S*110,000.00 to \S*100,000.00.*a twelfth/s) } },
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

const longer = { to: '2029-02-14', credits: undefined };
const requested = async (approval) => JSON.stringify(await t.get(`approvals/${approval}`));

test('after a back-dated version, the next amendment starts from the terms in force', async () => {
  t.goTo('2026-06-01');
  await t.sign(
    (await t.post('contracts?reason=agreed&effectiveFrom=2026-02-20', withFee(132_000, longer))).approval,
  );
  const { version, file } = await t.get('contracts/feb/source', 'lei');
  expect([version, file.annualFee.amount]).toEqual([6, 24_000_000]);
  expect(await t.get('contracts/feb?latest=true')).toMatchObject({ version: 6 });
  expect(await t.post('contracts?dryRun=true', file)).toMatchObject({ unchanged: true });
  expect((await t.post('contracts?dryRun=true', withFee(132_000, longer))).diff).toMatchObject([
    { old: 24_000_000, new: 13_200_000 },
  ]);
});

test('tax from today has a warning, and can be back-dated afterwards, with its sum in front of the owner', async () => {
  const taxed = withFee(240_000, { ...longer, tax: { percent: 6 } });
  expect((await t.post('contracts?reason=agreed', taxed)).warnings).toMatchObject([
    { messageCode: 'contract.paysFromNow' },
  ]);
  const text = await requested(
    (await t.post('contracts?reason=agreed&effectiveFrom=2026-04-01', taxed)).approval,
  );
  expect(text).toContain('含税后每年应付由 ¥240,000.00 变为 ¥254,400.00');
  expect(text).not.toContain('年服务费不变');
});

test('an early end states what the year then costs', async () => {
  await t.post('contracts?reason=ended', withFee(240_000, { ...longer, to: '2026-08-14' }));
  await runJobs();
  expect(await requested((await amendments()).at(-1).approval)).toContain('至合同年度末（2027-02-14）');
});

test('the contract of a customer that is still moving in is corrected from its start, unannounced', async () => {
  const acme = await t.store.registers.get(t.scope, 'customers', 'acme');
  await t.store.registers.put(
    t.scope,
    'customers',
    [{ ...acme, id: 'new', notificationsHeld: true }],
    'imported',
  );
  const file = { ...february, id: 'new', customer: 'new' };
  await t.post('contracts', file);
  await t.post('contracts?reason=as on paper', { ...file, tax: { percent: 6 } });
  expect(await runJobs()).toBe(0);
  expect((await t.get('contracts/new/statement', 'lei')).totals).toMatchObject({
    fee: 6_000_000,
    tax: 360_000,
  });
});

test('a mistyped fee is replaced by its correction, which a signed paper then settles', async () => {
  const own = await openFebruary();
  onTestFinished(own.close);
  const withdrawn = new Set();
  const deps = {
    ...own.deps,
    client: { workflow: { getHandle: (id) => ({ signal: () => withdrawn.add(id.split('/').at(-1)) }) } },
  };
  const afterJobs = async () => {
    await stepJobs('amendment-notice', deps, (job) => notifyOwner(deps, job));
    await stepJobs('amendment-paper', deps, (job) => followPaper(deps, job));
    return (await own.get('contracts/feb/amendments')).items;
  };
  await own.post('contracts?reason=agreed', withFee(1_260_000));
  const [typo] = await afterJobs();
  own.world.clock.now += 60_000;
  expect(await own.post('contracts?dryRun=true', withFee(126_000))).toMatchObject({ ownerMail: 'request' });
  expect(await own.post('contracts?dryRun=true', withFee(110_000))).toMatchObject({ ownerMail: 'notice' });
  await own.post('contracts?reason=typo', withFee(126_000));
  const items = await afterJobs();
  expect(items).toMatchObject([{ version: 3, clauses: ['fee'], state: 'unacknowledged' }]);
  expect(JSON.stringify(await own.get(`approvals/${items[0].approval}`))).toContain(
    '由 ¥120,000.00 改为 ¥126,000.00',
  );
  expect([...withdrawn]).toEqual([typo.approval]);
  await expect(own.sign(typo.approval)).rejects.toThrow('signature.stale');

  const attach = async (name, version) => {
    const { sha256 } = await own.store.attachments.put(own.scope, {
      bytes: Buffer.from(name),
      type: 'text/plain',
      name,
    });
    return own.post('contracts/feb/papers', { sha256, version });
  };
  await attach('contract.txt', 1);
  expect(await afterJobs()).toMatchObject([{ state: 'unacknowledged' }]);
  const { no } = await attach('amendment.txt', 3);
  expect(await afterJobs()).toMatchObject([{ state: 'acknowledged', paper: no }]);
  expect(withdrawn).toContain(items[0].approval);
  await own.post('contracts/feb/papers/remove', { no, reason: 'wrong file' });
  expect(await afterJobs()).toMatchObject([{ state: 'unacknowledged' }]);
});

test('the vendor can record a back-dated price as agreed, but cannot take back a credit that way', async () => {
  const own = await openFebruary();
  onTestFinished(own.close);
  await own.answeredAfter(90);
  await chooseSettings(own.store, { confirmByMail: false });
  const record = (file) => own.post('contracts?reason=phone&effectiveFrom=2026-02-15&agreed=true', file);
  expect((await record(withFee(130_000))).created).toBe(false);
  await chooseSettings(own.store, { confirmByMail: true });
  expect((await record(withFee(130_000, { credits: undefined }))).created).toBe(false);
  expect((await record(withFee(130_000))).created).toBe(true);
  expect((await own.get('contracts/feb/amendments')).items).toMatchObject([
    { clauses: ['fee'], state: 'unacknowledged' },
  ]);
});
