/** What a customer reads in a quarterly report and an annual review: in print, before agreeing, and by mail. */

import { askForReview } from '@perennial/activities/contracts/quarterly-report/ask-for-review';
import { endReview } from '@perennial/activities/contracts/quarterly-report/end-review';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { isAddedLater } from '@perennial/domain/customers/correction/rules';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { chargeFor } from '../../billing/statement/actions/price.ts';
import { followAnnualReview } from '../../customers/annual-review/actions/follow.ts';
import { endDrill } from '../../prevention/drill/actions/end.ts';
import { february, openFebruary } from '../../testing/february.ts';
import { chooseSettings } from '../../testing/settings.ts';
import { withDocumentLink } from './link/url.ts';

const [master, consoleUrl] = [Buffer.alloc(32, 7), 'http://localhost'];
let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary(() => ({ master }));
  await chooseSettings(t.store, { feeVisibleTo: 'everybody' });
  await change('people', 'owen', { locale: 'zh-CN', contacts: { email: 'owen@example.com' } });
  const contacts = ['clerk@example.com', 'OWEN@example.com'].map((email) => ({ name: '联系人', email }));
  await change('customers', 'acme', { name: '宁波甬江模具有限公司', locale: 'zh-CN', contacts });
});
afterEach(() => t.close());

const change = async (register, id, fields) =>
  t.store.registers.put(
    t.scope,
    register,
    [{ ...(await t.store.registers.get(t.scope, register, id)), ...fields }],
    'test',
  );

const pageOf = async (mail) => {
  const [origin] = mail.payload.text.match(/https?:\/\/[^/]+/);
  const [link] = withDocumentLink(
    { master, consoleUrl: origin, now: t.deps.now },
    mail,
    mail.payload.text,
  ).match(/http\S+/);
  const page = await (await t.world.app.request(`${link}?format=html`)).text();
  return page.slice(page.indexOf('<body>'));
};

const formsOf = async (mail, { summary }) => [
  await pageOf(mail),
  mail.payload.text,
  JSON.stringify(summary['zh-CN']),
];

const sendQuarter = async (contract, period) => {
  const key = { tenant: 'north', contract, period };
  const record = await askForReview(t.store)(key);
  await t.store.approvals.flush({
    workflowId: record.workflow.id,
    runId: 'r',
    record,
    events: [],
    deliveries: [],
  });
  await endReview({ ...t.store, ...t.deps, consoleUrl })({ ...key, approval: record.no, signed: true });
  const mails = await t.mailAbout(record.no);
  return { mails, forms: await formsOf(mails[0], record) };
};

const confirmReview = async (year, input = {}) => {
  const { no } = await t.post(`contract-years/${year}/annual-reviews`, input);
  const follow = () => followAnnualReview({ ...t.deps, consoleUrl }, { tenant: 'north', id: no });
  await follow();
  const { approval } = await t.get(`annual-reviews/${no}`);
  await t.sign(approval);
  await follow();
  const [mail] = await t.mailAbout(no);
  return { no, mail, forms: await formsOf(mail, await t.store.approvals.get(t.scope, approval)) };
};

const importTickets = async (titles, month) => {
  const tickets = titles.map((title, i) => ({
    source: 'old',
    id: `GD${month}-${i}`,
    title,
    level: i === 0 ? 'P1' : 'P3',
    site: 'acme-shanghai',
    module: 'inventory',
    requester: { name: '王芳' },
    openedAt: `${month}-${16 + i}T08:00:00+08:00`,
    ...(i < 11 ? { state: 'closed', closedAt: `${month}-${16 + i}T15:00:00+08:00` } : { state: 'open' }),
  }));
  const { secret } = await t.store.keys.create(t.scope, {
    role: 'administrator',
    name: 'import',
    expiresAt: t.deps.now() + 60_000,
  });
  await t.world.as(undefined, 'POST', '/v1/tickets/import', {
    body: { tickets },
    headers: { authorization: `Bearer ${secret}` },
  });
};

const history =
  `月末无法结账 采购入库单无法审核 销售发票税率有误 库存台账与总账不符 新增仓库权限 工资条打印错位
  成本计算结果异常 委外订单无法关闭 应收账龄表加列 条码枪无法扫码 凭证断号整理 年结前数据检查`.split(/\s+/);

test('imported tickets are the work done, and nothing unmeasured or unsold is counted', async () => {
  await t.post('contracts?reason=imported&effectiveFrom=2026-02-15', {
    ...february,
    titleZh: '2026 年度服务合同',
    periods: 'calendar',
    credits: undefined,
    unentered: ['services', 'sla', 'obligations'],
  });
  t.goTo('2027-01-02');
  await t.store.openings.put(t.scope, 'feb', { recordsFrom: '2027-01-02' });
  await importTickets(history, '2026-11');
  const quarter = await sendQuarter('feb', '2026-Q4');
  const review = await confirmReview('feb.2026', { nextFee: 12_600_000 });
  for (const form of [...quarter.forms, ...review.forms]) {
    expect(form).toMatch(/我司共受理工单 12 张，解决 11 张.*月末无法结账/s);
    expect(form).toContain('紧急故障（P1）1 起');
    expect(form).toContain('此前的服务未统计 SLA');
    expect(form).not.toMatch(/无记录|实测|未核实|服务商|0 \/ 12|数据安全与灾备|履约事项|SLA 指标/);
  }
  expect(quarter.mails.map(({ address }) => address).sort()).toEqual([
    'clerk@example.com',
    'owen@example.com',
  ]);
  for (const mail of quarter.mails)
    expect(await pageOf(mail)).toMatch(/期末尚未解决：年结前数据检查.*GD2026-11-0 · 历史工单/s);
  expect(quarter.forms[1]).not.toMatch(/Hello|[\da-f]{64}/);
  const signed = await t.store.quarterlyReports.read(t.scope, { contract: 'feb', period: '2026-Q4' });
  expect(signed.text).not.toContain(history[0]);

  await t.post('contracts/feb/outside-work', { title: '年结培训', category: 'training', on: '2026-12-20' });
  expect((await t.store.annualReports.compose(t.scope, 'feb.2026')).workDone.items[0]).toMatchObject({
    title: { zh: '年结培训' },
    origin: 'entered',
  });
  expect((await t.get('contracts/feb/signed-reports')).items).toMatchObject([
    { differences: [] },
    { differences: [] },
  ]);
});

test('every form names the breach, the outage and the credit; a later change shows on the download', async () => {
  await t.post('contracts?reason=agreed', {
    ...february,
    obligations: { schedule: { training: { dates: ['06-30'] } } },
  });
  await t.answeredAfter(90);
  const outage = { site: 'acme-shanghai', from: t.deps.now(), to: t.deps.now() + 60_000 };
  const outages = vi.spyOn(t.store.outages, 'within').mockResolvedValue([outage]);
  t.goTo('2027-01-10');
  const quarter = await sendQuarter('feb', '2026-02-15..2026-05-14');
  const review = await confirmReview('feb.2026');
  for (const form of [...quarter.forms, ...review.forms]) {
    expect(form).toContain('1 项 SLA 指标超时');
    expect(form).toContain('服务中断 1 次');
    expect(form).toMatch(/服务抵扣 ¥200.00|1 笔服务抵扣/);
    expect(form).not.toContain('更正提示');
  }

  await t.post('contracts/feb/outside-work', { title: '培训', category: 'training', on: '2026-06-20' });
  expect(isAddedLater((await t.store.reportStanding(t.scope, 'feb', review.no)).differences)).toBe(true);
  expect(await pageOf(review.mail)).not.toContain('更正提示');

  outages.mockResolvedValue([outage, outage]);
  for (const mail of [quarter.mails[0], review.mail])
    expect(await pageOf(mail)).toMatch(/更正提示.*中断次数：1 → 2/s);
});

const due = async () => (await t.store.quarterlyReports.due(10)).filter(({ tenant }) => tenant === 'north');
const send = (period) => t.post('reports/quarterly/send', { contract: 'feb', period });

test('one person sends any ended quarter once, whether or not it was sealed', async () => {
  t.goTo('2027-01-10');
  expect(await due()).toEqual([]);
  expect((await t.get('contracts/feb/report-recipients', 'lei')).recipients).toEqual([
    { name: expect.any(String), email: 'owen@example.com' },
    { name: '联系人', email: 'clerk@example.com' },
  ]);
  const sealed = ['2026-Q3', '2026-05-15..2026-08-14'];
  for (const period of sealed) await t.post('reports/quarterly', { contract: 'feb', period });
  for (const period of [...sealed, '2026-Q1', '2026-Q4', '2026-02-15..2026-05-14']) {
    const [{ hash }] = await Promise.all([send(period), send(period)]);
    const mails = await t.mailAbout(`feb:${period}`);
    expect(mails).toHaveLength(2);
    const page = await pageOf(mails[0]);
    expect(page).toContain(hash);
    expect(page).not.toMatch(/审核与签署|标价金额/);
  }
  expect(await due()).toEqual([]);
  await expect(send('2027-Q1')).rejects.toThrow('report.early');
  for (const period of ['2026', '2025-Q4', '2026-Q4-c1'])
    await expect(send(period)).rejects.toThrow('/period');
});

test('sending withdraws a request for signatures, unless the contract or the vendor demands them', async () => {
  t.goTo('2027-01-10');
  const key = { tenant: 'north', contract: 'feb', period: '2026-02-15..2026-05-14' };
  const record = await askForReview(t.store)(key);
  await expect(send(key.period)).rejects.toThrow('Try again');
  await t.store.approvals.flush({
    workflowId: record.workflow.id,
    runId: 'r',
    record,
    events: [],
    deliveries: [],
  });
  await send(key.period);
  expect(await t.store.jobs.lease(t.deps.now(), 1, 9, 'offer-withdrawal')).toMatchObject([{ id: record.no }]);
  await endReview({ ...t.store, ...t.deps })({ ...key, approval: record.no, signed: false });
  expect((await t.store.quarterlyReports.read(t.scope, key)).review.state).toBe('sent');

  await t.post('contracts?reason=agreed', { ...february, signaturesOnly: true });
  await expect(send('2026-Q4')).rejects.toThrow('need signatures');
  expect(await due()).toMatchObject([{ contract: 'feb' }]);
  await t.store.identity.vendors.changeSettings(t.scope, { confirmByMail: false, reason: 'test' });
  await expect(
    t.post('reports/quarterly/send', { contract: 'acme-2026', period: '2026-Q1' }),
  ).rejects.toThrow('need signatures');
});

test('a review has the imported tickets and priced work, and its one offer leads to the renewal', async () => {
  await t.post('contracts?reason=imported&effectiveFrom=2026-02-15', {
    ...february,
    services: Object.fromEntries(serviceKeys.map((key) => [key, { included: key === 'desk' }])),
  });
  t.goTo('2027-01-02');
  for (const [i, month] of ['2026-09', '2026-10', '2026-11'].entries())
    await importTickets([history[i]], month);
  const contract = await t.store.contracts.get(t.scope, 'feb');
  const charge = (no, more = {}) =>
    t.store.accountItems.create(t.scope, {
      ...chargeFor({ no, title: '二维码', customer: 'acme' }, contract, { price: 750_000 }, t.deps.now()),
      ...more,
    });
  await charge('CU-1');
  for (const kind of ['charge', 'invoice'])
    await t.post('contracts/feb/account-items', {
      kind,
      amount: 80_000,
      date: '2026-12-20',
      reference: '盘点',
    });
  await charge('CU-2', { reversedOn: '2027-01-02' });
  const {
    no,
    forms: [page, letter, request],
  } = await confirmReview('feb.2026', { summary: '全年运行平稳', nextFee: 12_600_000, autoApply: true });
  expect(page).toMatch(/另行收费的服务：¥8,300.00.*3 张工单/s);
  expect(page).not.toContain('张历史工单');
  expect(request).toMatch(/全年运行平稳.*¥126,000.00/);
  expect(letter).not.toContain('请告知我司');
  const { choice } = await t.get(`annual-reviews/${no}`);
  await charge('CU-3', { openedAt: t.deps.now() - 3_600_000 });
  expect((await t.get('contracts/feb/signed-reports')).items).toMatchObject([{ differences: [] }]);

  await t.renewed(choice.renewal);
  const { next, reviewOffer } = await t.get('contracts/feb/renewal');
  expect(reviewOffer).toBeUndefined();
  expect((await t.store.contracts.get(t.scope, next)).annualFee.amount).toBe(12_600_000);
});

test('the owner gets a drill’s report once, when both have signed it', async () => {
  const ago = (hours) => new Date(t.deps.now() - hours * 3_600_000).toISOString();
  await t.say('lei', 'PUT', '/v1/sites/acme-shanghai/backup-policy', {
    rpo: '4h',
    rto: '4h',
    maxBackupAge: '26h',
    reason: 'agreed',
  });
  const { no } = await t.post('sites/acme-shanghai/manual-drills', {
    outcome: 'passed',
    backup: 'tape 7',
    evidence: 'Counted the lots',
    startedAt: ago(2),
    endedAt: ago(1),
    recoveredTo: ago(3),
  });
  await t.store.drills.update(t.scope, no, (old) => ({
    record: { ...old, state: 'running' },
    action: 'started',
  }));
  await endDrill(t.deps, { tenant: 'north', id: no });
  await t.sign(`${no}.report.1`, 'lei');
  expect(await t.mailAbout(no)).toEqual([]);
  await t.sign(`${no}.report.1`, 'pam');
  const mails = await t.mailAbout(no);
  expect(mails).toMatchObject([{ recipient: 'owen' }]);
  expect(await pageOf(mails[0])).toContain('灾备演练报告');
});
