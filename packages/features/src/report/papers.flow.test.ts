/** What a customer reads in a quarterly report and an annual review: in print, before agreeing, and by mail. */
import { askForReview } from '@perennial/activities/quarterly-report/ask-for-review';
import { endReview } from '@perennial/activities/quarterly-report/end-review';
import { isAddedLater } from '@perennial/domain/correction/rules';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { followAnnualReview } from '../annual-review/actions/follow.ts';
import { endDrill } from '../drill/actions/end.ts';
import { february, openFebruary } from '../testing/february.ts';
import { withDocumentLink } from './link/url.ts';

const [master, consoleUrl] = [Buffer.alloc(32, 7), 'http://localhost'];
let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary(() => ({ master }));
  await t.store.identity.vendors.changeSettings(t.scope, { confirmByMail: true, reason: 'test' });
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
    id: title,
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
  for (const mail of quarter.mails) expect(await pageOf(mail)).toContain('继续跟进：年结前数据检查');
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
