import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { openMovingVendor } from './testing/vendor.ts';

const { world, get, post, upload, load } = await openMovingVendor();
afterAll(() => world.close());
const { store } = world;
const scope = world.scopeOf('lead');

const sample = (name) => readFileSync(new URL(`testing/${name}.xlsx`, import.meta.url));
const ledger = sample('ledger-40-contracts');
const statementOf = ({ id }, period = '2027-Q1') => get(`contracts/${id}/statement?period=${period}`);
const owed = async (contract) => (await statementOf(contract)).closing / 100;
const head = '客户名称,开始日期,到期日,年费,已收';
const term = '2026/4/1,2027/3/31,30000';

test('a ledger gives its date, invoiced sums and owners, and promises nothing', async () => {
  const { customers, contract, notes, ignored } = await load(ledger);
  expect(notes.sort()).toEqual(['includes', 'noOwner', 'noSite', 'notInForce', 'titleDate']);
  expect(
    ignored.filter(({ code }) => code === 'column').map((one) => one.messageParams.cause.messageParams.topic),
  ).toEqual(['serial', 'staff', 'remark']);
  const total = (field) => customers.reduce((sum, { contracts }) => sum + contracts[0][field], 0) / 100;
  expect(['annualFee', 'paid', 'invoiced'].map(total)).toEqual([1_773_000, 964_000, 964_000]);
  expect((await get('held-customers')).items.filter(({ owners }) => owners[0]?.email)).toHaveLength(39);

  expect((await get('receivables')).totals).toMatchObject([{ unpaid: 80_900_000 }]);

  const stored = await get(`contracts/${contract.id}`);
  expect([stored.unentered, stored.services]).toEqual([['services', 'sla', 'obligations'], undefined]);
  const { services } = await get(`contract-years/${contract.id}.2026`);
  expect(services.flatMap(({ obligations }) => obligations.map(({ kind }) => kind))).toEqual(['renewal']);

  const [second] = customers[1].contracts;
  const quarter = await statementOf(second, '2026-Q4');
  expect([quarter.closing, quarter.unknownBefore]).toEqual([1_200_000, undefined]);
  await post(`contracts/${second.id}/account-items`, {
    kind: 'invoice',
    date: '2027-01-02',
    amount: 1_200_000,
    reference: 'FP-2',
  });
  expect((await statementOf(second)).invoiced).toBe(2_400_000);
  expect(await load(ledger)).toMatchObject({ unchanged: 40, changes: [] });

  const tickets = await upload('ticket-sheets/import', sample('tickets-no-plant-column'));
  expect(tickets.json, tickets.text).toMatchObject({ closed: 28, open: 2 });
  const [{ no }] = await store.ticketImports.find(scope, [{ source: 'import', id: '12' }]);
  expect(await get(`tickets/${no}`)).toMatchObject({
    sources: { site: 'unknown' },
    requester: { name: '郑会计' },
    imported: { openedAt: expect.stringContaining('2026-12-18') },
    ownTargets: true,
  });
  const late = await upload(
    'ticket-sheets/import',
    '编号,日期,客户,标题,状态\nX1,2026/12/30,绍兴海泰医用材料有限公司,报错,处理中',
  );
  expect(late.json.warnings).toContainEqual(
    expect.objectContaining({ messageCode: 'ticketImport.uncovered' }),
  );
});

test.each([
  ['截至2026年11月底', '2026-11-30'],
  ['制表日期：2027-01-02 数据截止日期：2026.12.25', '2026-12-25'],
  ['截至二〇二六年末', '2026-12-31'],
  ['As of 30 November 2026', '2026-11-30'],
  ['截至2027年12月31日', undefined],
  ['2026年台账', undefined],
])('the title %s gives the date %s, or else the import asks', async (title, date) => {
  const { warnings, notes } = await load(`${title}\n${head}\n甲,${term},100`, 'dryRun=true');
  expect(warnings.find((one) => one.messageCode === 'workbook.titleDate')?.messageParams.date).toBe(date);
  expect(notes.includes('asOf')).toBe(!date);
});

test('the date and the services can be given at a second import', async () => {
  const file = `${head}\n补答,${term},100`;
  await load(file);
  const { contract } = await load(file, 'asOf=2026-12-31&includes=desk,training=2');
  expect((await get(`contracts/${contract.id}/opening`)).moneyOn).toBe('2026-12-31');
  expect(await get(`contracts/${contract.id}`)).toMatchObject({
    unentered: ['sla', 'obligations'],
    services: { training: { entitlement: { amount: 2 } } },
  });
  for (const query of ['asOf=2027-02-01', 'includes=lunch', 'includes=desk,desk', 'difference=maybe'])
    expect((await upload(`registers/customers/import?${query}`, file)).status).toBe(422);
});

test('a difference between paid and unpaid is asked about once, and the answer can change', async () => {
  const file = (unpaid = 0) => `${head},未收\n清江,${term},27000,${unpaid}\n淮阴,${term},20000,0`;
  const questions = [{ path: '/F2' }, { path: '/F3' }];
  const { warnings } = await load(file(), 'dryRun=true');
  expect(warnings.filter(({ code }) => code === 'shortfall')).toMatchObject(questions);
  expect(await upload('registers/customers/import', file())).toMatchObject({
    status: 422,
    json: { errors: questions },
  });
  const first = await load(file(), 'difference=paid');
  const balances = () => Promise.all(first.customers.map(({ contracts }) => owed(contracts[0])));
  expect(await balances()).toEqual([3_000, 10_000]);
  expect((await load(file(), 'difference=paid,F2=discount')).contract).toMatchObject({
    paid: 2_700_000,
    discount: 300_000,
  });
  expect((await load(file())).notes).not.toContain('shortfall');
  expect(await balances()).toEqual([0, 10_000]);
  await load(file(3_000), 'difference=unpaid');
  expect(await balances()).toEqual([3_000, 0]);
});

test.each([
  ['未收', '27000,9000', 'excess'],
  ['欠款', '27000,0', 'shortfall'],
  ['收款状态', '27000,已结清', 'shortfall'],
  ['未收', '100,待定', 'cellIgnored'],
  ['已开票', '100,#REF!', 'cellIgnored'],
  ['已开票', '100,4万', 'overInvoiced'],
  ['合同金额', '100,50000', 'totalDiffers'],
  ['期限', '100,两年', 'lengthDiffers'],
  ['合同状态', '100,暂停', 'statusIgnored'],
  ['合同状态', '100,已到期', 'notExpired'],
  ['合同状态', '100,作废', 'neverRan'],
])('the doubtful cell under %s in %s is named', async (heading, cells, note) => {
  expect((await load(`${head},${heading}\n甲,${term},${cells}`, 'dryRun=true')).notes).toContain(note);
});

test('an unpaid sum may leave out what is not due yet', async () => {
  const { notes } = await load(
    `${head},未收,付款方式\n甲,${term},15000,7500,季付`,
    'dryRun=true&asOf=2026-12-31',
  );
  expect(notes).not.toContain('shortfall');
});

test('a terminated contract ends, and a later import does not move its end', async () => {
  const file = (cells) => `${head},合同状态,终止日期\n终止,${term},0,${cells}`;
  const { contract } = await load(file('已终止'), 'asOf=2026-12-31');
  expect([contract.to, await owed(contract)]).toEqual(['2026-12-31', 22_500]);
  expect(await load(file('已终止'))).toMatchObject({ unchanged: 1 });
  expect((await load(file('已终止,2026/9/30'))).contract.to).toBe('2026-09-30');
  expect((await load(file('已于2026年6月30日终止'))).contract.to).toBe('2026-06-30');
  expect((await load(file('执行中'))).contract.to).toBe('2027-03-31');
});

test('a lump sum for two years is one instalment', async () => {
  const { contract } = await load(`${head},付款方式\n趸交,2025/4/1,2027/3/31,30000,60000,一次性`);
  expect((await statementOf(contract, '2025-Q2')).lines).toMatchObject([{ kind: 'fee', amount: 6_000_000 }]);
  expect(await owed(contract)).toBe(0);
});

test.each([
  ['', '2026/4/1,,3.60005E+04,100', 'scientific notation'],
  [',未收', `${term},已付清,3000`, 'disagrees with the sum unpaid'],
  [',收款状态', `${term},,部分收款`, 'cannot be worked out'],
])('a doubtful sum stops the import: %s %s', async (heading, cells, cause) => {
  const { status, json } = await upload(
    'registers/customers/import?dryRun=true',
    `${head}${heading}\n甲,${cells}`,
  );
  expect([status, json.detail]).toEqual([422, expect.stringContaining(cause)]);
});

test('a shortened name is asked about, keeps the full name, and is remembered', async () => {
  const name = '丽水青山医疗器械有限公司';
  const short = `${head}\n青山器械,${term},200`;
  expect((await load(`${short}\n${name},${term},200`, 'dryRun=true')).notes).toContain('sameCustomer');
  await load(`${head}\n${name},${term},100`);
  expect(await load(short, 'dryRun=true')).toMatchObject({
    created: 1,
    notes: expect.arrayContaining(['sameCustomer']),
  });
  expect((await load(short, 'dryRun=true&sameCustomer=no')).notes).not.toContain('sameCustomer');
  expect((await load(short, 'sameCustomer=A2=yes')).customers).toMatchObject([
    { name, contracts: [{ paid: 20_000 }] },
  ]);
  expect(await load(short)).toMatchObject({ unchanged: 1 });
  expect((await load(`${head}\n丽水青山,${term},200`, 'similar=correct')).customers).toMatchObject([
    { name },
  ]);
});

test('a total with a remark is no contract', async () => {
  const { contract } = await load(
    `序号,${head},备注\n1,甲,${term},100,\n合计,,,,90000,700,已核对`,
    'dryRun=true',
  );
  expect(contract).toMatchObject({ annualFee: 3_000_000, paid: 10_000 });
});

test('a fee that may be in 万 stops the import until it is answered', async () => {
  const file = '客户,开始日期,年费\n小额,2026/3/1,8';
  expect((await upload('registers/customers/import', file)).json.errors).toMatchObject([{ path: '/C2' }]);
  expect(await owed((await load(file, 'smallFee=yuan')).contract)).toBe(8);
});
