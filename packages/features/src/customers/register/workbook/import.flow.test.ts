import { customerRow } from '@perennial/domain/customers/register/schema';
import { workbookTemplate } from '@perennial/messages/customers/onboarding';
import { historyOf } from '@perennial/store/contracts/contract/history';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { chooseSettings } from '../../../testing/settings.ts';
import { morning, openWorld } from '../../../testing/world.ts';
import { noChanges } from './changes.ts';

// Today is 5 January 2026.
const world = await openWorld();
afterAll(() => world.close());
const { store } = world;
const scope = world.scopeOf('lead');

const send = (file, query = '', headers = {}) =>
  world.as('lead', 'POST', `/v1/registers/customers/import?reason=test${query}`, {
    raw: new Uint8Array(Buffer.from(file)),
    type: 'text/csv',
    headers,
  });
const load = async (file, query = '') => {
  const { status, json, text } = await send(file, query);
  expect(status, text).toBe(200);
  const [customer] = json.customers;
  return {
    ...json,
    customer,
    contract: customer.contracts[0],
    notes: json.warnings.map((one) => (one.messageParams?.cause ?? one).messageCode.replace('workbook.', '')),
  };
};
const post = (path, body) => world.as('lead', 'POST', path, { body, headers: { 'x-reason': 'test' } });
const openTicket = ({ id }) =>
  post('/v1/tickets', {
    site: `${id}-site-1`,
    module: 'inventory',
    title: '无法过账',
    description: '报错',
    impact: 'user',
    urgency: 'normal',
    requester: { name: '陈立' },
  });
const paymentsOf = async ({ id }) =>
  (await store.payments.list(scope, { contract: id })).items
    .filter((one) => !one.reversedOn)
    .map(({ paidOn, amount }) => [paidOn, amount]);
const countCustomers = () => store.lookupReads.countCustomers('north');
const inviteOwners = async () => {
  await chooseSettings(store, { confirmByMail: false });
  onTestFinished(() => chooseSettings(store, { confirmByMail: true }));
};
const head = '客户名称,开始日期,到期日,年费,已收,收款日期\n';

test('a list with only names, contacts and end dates is ready for tickets, also once it has numbers', async () => {
  const [columns, row] = [
    '客户名称,联系人,邮箱,地址,合同到期日',
    '澄明医疗,陈立,chen@cm.example,杭州,2026/6/30',
  ];
  const before = await countCustomers();
  const preview = await load(`${columns}\n${row}`, '&dryRun=true');
  expect(await countCustomers()).toBe(before);
  expect(preview.notes).toEqual(['noStart', 'noSite', 'noOwner', 'noFee', 'includes']);
  expect(preview.ignored[0].message).toContain('地址');
  expect(
    (await send(`${columns}\n${row}`, '&dryRun=true', { 'accept-language': 'zh-CN' })).json.warnings[0]
      .message,
  ).toBe('E2：未填开始日期，按到期日倒推整年。');
  const { customer } = await load(`${columns}\n${row}`);
  expect(customer).toEqual(preview.customer);
  expect(customer).toMatchObject({
    held: true,
    contacts: ['陈立'],
    owners: [],
    contracts: [{ from: '2025-07-01' }],
  });
  expect(await store.registers.people(scope, { of: [customer.id] })).toEqual([]);
  const ticket = await openTicket(customer);
  expect(ticket.status, ticket.text).toBeLessThan(300);
  expect(await load(`编号,${columns}\nKH001,${row}`)).toMatchObject({ created: 0, unchanged: 1 });
});

test('a workbook with a title, a header of two rows, merged cells, a total and several sheets', async () => {
  const file = xlsxOf({
    layout: '<mergeCells><mergeCell ref="A4:A5"/></mergeCells>',
    sheets: {
      说明: sheetOf([['内部资料']]),
      合同: sheetOf([
        ['维保台账'],
        ['客户名称', '厂区', '合同', null, '年费（万元）', '已收', '套餐', '负责人'],
        [null, null, '开始', '结束', null, null, null, '姓名', '邮箱'],
        [
          '瑞康(苏州)',
          '一厂',
          '45717',
          '二〇二六年二月二十八日',
          '12',
          '¥60,000',
          '金牌服务',
          '高峰',
          'boss@rk.example',
        ],
        [null, '二厂', '2025.4.1', '2026年3月31日', '8.64', '已付清'],
        ['瑞康（苏州）', '一厂', '2024/3/1', '2025/2/28', '10万', '50%'],
        ['合计', null, null, null, '30.64万'],
      ]),
      联系人: sheetOf([
        ['客户', '姓名', '邮箱'],
        ['瑞康(苏州)', '高峰', 'gf@rk.example'],
        ['瑞康(苏州)', '高峰', 'Boss@rk.example'],
      ]),
      收款: sheetOf([
        ['客户', '金额', '收款日期'],
        ['瑞康(苏州)', '2万', '2025/3/5'],
      ]),
      工单: sheetOf([
        ['工单号', '客户', '联系人'],
        ['1', '别家', '某人'],
      ]),
    },
  });
  const { customers, customer, contract, ignored } = await load(file);
  expect(customers).toMatchObject([
    {
      sites: ['一厂', '二厂'],
      contacts: ['高峰', '高峰'],
      owners: ['高峰'],
      contracts: [
        { from: '2025-03-01', to: '2026-02-28', annualFee: 12_000_000, paid: 6_000_000, plan: 'gold' },
        { from: '2025-04-01', annualFee: 8_640_000, paid: 8_640_000 },
        { to: '2025-02-28', annualFee: 10_000_000, paid: 5_000_000 },
      ],
    },
  ]);
  expect(ignored.filter(({ code }) => code === 'sheet')).toHaveLength(2);
  expect((await store.contracts.get(scope, contract.id)).sites).toEqual([`${customer.id}-site-1`]);
  expect((await store.openings.get(scope, contract.id)).paid).toBe(4_000_000);
  expect(await paymentsOf(contract)).toEqual([['2025-03-05', 2_000_000]]);
  expect(await load(file)).toMatchObject({ unchanged: 1, changes: [] });

  const sheet = '工单号,客户名称,厂区,标题,报修日期,状态\nA1,瑞康（苏州）,二厂,打印失败,2025/5/6,已关闭\n';
  const tickets = async (raw) =>
    (await world.as('lead', 'POST', '/v1/ticket-sheets/import', { raw, type: 'text/csv' })).json;
  expect((await tickets(`${sheet}A2,无此客户,,死机,2025/5/7,已关闭`)).errors).toMatchObject([
    { path: '/line 3/customer' },
  ]);
  expect(await tickets(sheet)).toMatchObject({ closed: 1, existing: 0 });
  expect(await tickets(sheet)).toMatchObject({ closed: 0, existing: 1 });
});

test.each([
  [
    '客户,服务期限,合同金额\n甲,2025.3.1-2027.2.28,24万',
    { from: '2025-03-01', to: '2027-02-28', annualFee: 12_000_000 },
  ],
  [
    '单位：万元\n客户,服务期,年费,未收\n甲,2025-03-01至2026-02-28,12,4',
    { to: '2026-02-28', paid: 8_000_000 },
  ],
  ['客户,开始日期,期限,欠款\n甲,20250301,两年,500', { to: '2027-02-28', balance: 50_000 }],
  ['客户,到期日\n甲,2027/6/30', { from: '2025-07-01' }],
  ['客户,开始日期,到期日\n华东区\n甲,,2026/6/30\n甲,2024/7/1,2026/6/30', { from: '2024-07-01' }],
  [workbookTemplate('en', morning), { invoiced: 3_000_000, annualFee: 12_000_000, paid: 3_000_000 }],
  [workbookTemplate('zh-CN', morning), { invoiced: 3_000_000, annualFee: 12_000_000, paid: 3_000_000 }],
])('%j is read', async (file, expected) => {
  const { customer, ignored } = await load(file, '&dryRun=true');
  expect(customer.contracts).toMatchObject([expected]);
  expect(ignored.filter(({ code }) => code === 'column')).toEqual([]);
});

test.each([
  ['乙,2025/2/30,2026/2/1', '/B3'],
  ['乙,2025/3/1,2024/2/1', '/C3'],
  ['乙,2025/3/1,2026/3/1', '/C3'],
  ['乙,2025/3/1,,待定', '/D3'],
  ['乙,2025/3/1,,120000万', '/D3'],
  ['乙,2025/3/1,,1万,$5', '/E3'],
  ['乙,2025/3/1,,1万,5,2026/9/1', '/F3'],
  ['乙,,,1万', '/C3'],
  [',2025/4/1,,1万', '/A3'],
  ['甲,2025/3/1,,2万', '/D3'],
  ['甲,,,,7', '/E3'],
  ['甲,,,,7,2025/4/1', '/E3'],
  ['乙,2025/3/1,,,,,钻石', '/G3'],
  ['乙,,,,,,,li@', '/H3'],
])('the row %s is refused at %s, and nothing is imported', async (row, path) => {
  const before = await countCustomers();
  expect((await send(`${head.trim()},套餐,邮箱\n甲,2025/3/1,,1万,5\n${row}`)).json.errors).toMatchObject([
    { path },
  ]);
  expect(await countCustomers()).toBe(before);
});

test('more than 1,000 customers are refused', async () => {
  const rows = Array.from({ length: 1_001 }, (_, i) => `客户${i}`);
  expect((await send(head + rows.join('\n'))).json.errors).toMatchObject([{ code: 'tooMany' }]);
});

test.each([
  ['drop', '2026-11-30'],
  ['keep', '2026-12-01'],
])('a year and a day: %s', async (answer, to) => {
  expect((await load(`${head}丙,2025-12-01,2026-12-01`, `&dryRun=true&extraDay=${answer}`)).contract.to).toBe(
    to,
  );
});

test('a failure after the first writes leaves nothing, and a double press imports once', async () => {
  const changes = {
    ...noChanges(),
    customers: [{ row: customerRow.parse({ id: 'half', name: '半' }) }],
    openings: [{ contract: 'none', sum: { paid: 1 } }],
  };
  await expect(store.writeCustomers(scope, changes, 'test')).rejects.toMatchObject({ code: 'notFound' });
  expect(await store.registers.get(scope, 'customers', 'half')).toBeUndefined();
  const twice = await Promise.allSettled(
    [1, 2].map(() => store.writeCustomers(scope, { ...changes, openings: [] }, 'test')),
  );
  expect(twice.flatMap(({ reason }) => reason?.code ?? [])).toEqual(['register.conflict']);
  const results = await Promise.all([1, 2].map(() => load(`${head}双击,2025/5/1,,3万,1万,2025/5/2`)));
  expect(results.map(({ created }) => created).sort()).toEqual([0, 1]);
  expect(await paymentsOf(results[0].contract)).toHaveLength(1);
});

test('corrections in any order hold from the start', async () => {
  for (const [from, fee, paid, paidOn] of [
    ['2025-03-01', 1, 5, ''],
    ['2025-03-01', 2, 6, ''],
    ['2025-02-01', 3, 6, '2025-04-01'],
    ['2025-04-01', 4, 7, '2025-04-01'],
    ['2025-01-15', 5, 8, ''],
  ]) {
    const { customer, contract } = await load(
      `${head}安泰,${from},2026/2/28,${fee}万,${paid},${paidOn}`,
      '&similar=correct',
    );
    expect(await store.contracts.list({ ...scope, customer: customer.id })).toHaveLength(1);
    for (const version of await historyOf(store.contracts, scope, contract.id))
      expect(version.contract).toMatchObject({ from, annualFee: { amount: fee * 1e6 } });
    expect(await store.contracts.inForce(scope, customer.id, Date.parse(from))).toMatchObject({ from });
    expect((await store.openings.get(scope, contract.id)).paid).toBe(paidOn ? 0 : paid * 100);
    expect(await paymentsOf(contract)).toEqual(paidOn ? [[paidOn, paid * 100]] : []);
  }
});

test('another name, site or year is a correction only if the user says so', async () => {
  const file = (name, site, year) => `客户,站点,联系人,开始日期\n${name},${site},赵磊,${year}/8/1`;
  const { customer } = await load(file('博运科技', '东厂', 2024));
  const corrected = file('博远科技', '西厂', 2025);
  expect((await send(corrected)).json.errors.map(({ code }) => code)).toEqual([
    'similar',
    'similar',
    'similar',
  ]);
  expect((await load(corrected, '&dryRun=true&similar=add')).created).toBe(1);
  expect((await load(corrected, '&similar=correct')).customer).toMatchObject({
    id: customer.id,
    sites: ['西厂'],
  });
  expect(await store.contracts.list({ ...scope, customer: customer.id })).toMatchObject([
    { titleZh: '博远科技 2025 年度服务合同' },
  ]);
});

test('a contract with another number does not silently replace one with the same term', async () => {
  const file = (number) => `客户,合同编号,开始日期\n天成,${number},2025/10/1`;
  await load(file('HT-1'));
  expect((await send(file('HT-2'))).json.errors).toMatchObject([{ code: 'similar' }]);
});

test('a newly named owner replaces the earlier one, and a corrected address the old one', async () => {
  await load('客户,联系人,邮箱,负责人\n明德,吴刚,wu@md.exampel,吴刚');
  const { customer } = await load('客户,联系人,邮箱,负责人,邮箱\n明德,吴刚,wu@md.example,徐娜,xu@md.example');
  expect(customer.owners).toEqual(['徐娜']);
  expect((await store.registers.get(scope, 'customers', customer.id)).contacts).toEqual([
    { name: '吴刚', email: 'wu@md.example' },
  ]);
});

test('edits made since stay', async () => {
  const file = (fee, paid, to = '') =>
    `客户,联系人,开始日期,年费,已收,到期日\n恒润,朱军,2025/6/1,${fee},${paid},${to}`;
  const {
    customer: { id },
    contract,
  } = await load(file('6万', '1万'));
  await store.registers.put(scope, 'customers', [customerRow.parse({ id, name: '恒润集团' })], 'test');
  const { file: source } = (await world.as('lead', 'GET', `/v1/contracts/${contract.id}/source`)).json;
  await post('/v1/contracts?effectiveFrom=2026-01-05', {
    ...source,
    annualFee: { currency: 'CNY', amount: 7e6 },
  });
  await post(`/v1/contracts/${contract.id}/payments`, {
    amount: 1e6,
    paidOn: '2026-01-05',
    reference: '第二笔',
  });
  expect((await load(file('6万', '1万'))).customer).toMatchObject({
    outcome: 'unchanged',
    name: '恒润集团',
    contacts: [],
    held: true,
  });
  const again = await load(file('8万', '2万', '2026/6/30'));
  expect(again).toMatchObject({
    unchanged: 1,
    contract: { annualFee: 7e6 },
    notes: expect.arrayContaining(['editedSince', 'amendedSince', 'paidSince']),
  });
});

test('a higher fee for a contract in use waits for the signature, which is requested once', async () => {
  const { customer, contract } = await load(`${head}嘉禾,2025/9/1,,1万`);
  await openTicket(customer);
  expect((await load(`${head}嘉禾,2025/9/1,,10万`)).approvals).toHaveLength(1);
  expect(await load(`${head}嘉禾,2025/9/1,,10万`)).toMatchObject({
    approvals: [],
    notes: expect.arrayContaining(['signaturePending']),
  });
  expect((await store.contracts.get(scope, contract.id)).annualFee.amount).toBe(1e6);
});

const release = async ({ id }) => {
  const body = { customers: [id], ownersTrainedOn: '2026-01-05', reason: 'test' };
  return (await world.as('administrator', 'POST', '/v1/held-customers/release', { body })).json.items[0]
    .owners[0];
};

test('a corrected address cancels its invitation, and the import says what to do', async () => {
  await inviteOwners();
  const file = (email, phone = '') => `客户,负责人,邮箱,电话\n启明,孙青,${email},${phone}`;
  const { links, logins } = store.identity;
  const { customer } = await load(file('typo@qm.example'));
  const { id: person } = await release(customer);
  const invited = async () =>
    (await links.invitations(scope)).filter((one) => one.person === person).map(({ email }) => email);
  await load(file('typo@qm.example', '138'));
  expect((await load(file('sun@qm.example'), '&dryRun=true')).notes).toEqual(
    expect.arrayContaining(['invitationCancelled', 'inviteOwner']),
  );
  expect(await invited()).toEqual(['typo@qm.example']);
  await load(file('sun@qm.example'));
  expect(await invited()).toEqual([]);
  await release(customer);
  expect(await invited()).toEqual(['sun@qm.example']);
  await logins.attach(scope, { account: 'sun', person, customer: customer.id, email: 'sun@qm.example' });
  expect((await load(file('qing@qm.example'))).notes).toContain('accountStays');
});

test('an owner of two customers needs two addresses', async () => {
  await inviteOwners();
  const file = (email) => `客户,负责人,邮箱\n东海,钱进,qian@dh.example\n南山,钱进,${email}`;
  expect((await load(file('qian@dh.example'), '&dryRun=true')).notes).toContain('sharedEmail');
  const { customers } = await load(file('qian@dh.example'));
  await release(customers[0]);
  expect((await release(customers[1])).outcome).toBe('emailTaken');
  const { notes } = await load(file('qian+ns@dh.example'));
  expect(notes).toEqual(['notInForce', 'inviteOwner']);
  expect((await release(customers[1])).outcome).toBe('invited');
});

test('shares and unpaid sums include the tax', async () => {
  const [{ file }] = (await world.as('lead', 'GET', '/v1/service-plans')).json.items;
  await post('/v1/service-plans', {
    ...file,
    id: 'taxed',
    name: 'Taxed',
    nameZh: '计税',
    tax: { percent: 13 },
  });
  for (const [cells, paid] of [
    ['已付清,,按年', 11_300_000],
    ['已付清,,按月', 11_300_000],
    ['50%,,按年', 5_650_000],
    [',11万,按年', 300_000],
    ['113000,,按年', 11_300_000],
  ]) {
    const { contract, notes } = await load(
      `客户,开始日期,年费,已收,未收,付款方式\n丁,2025/3/1,10万,${cells}`,
      '&dryRun=true&plan=taxed',
    );
    expect(contract.paid).toBe(paid);
    expect(notes).not.toContain('overpaid');
  }
});

test('next year’s row continues the clauses, unless it names another plan', async () => {
  const file = (rows = '') => `客户,开始日期,年费,套餐,已收\n${rows}长青,2025/7/1,10万,gold`;
  const { contract } = await load(file());
  const { file: source } = (await world.as('lead', 'GET', `/v1/contracts/${contract.id}/source`)).json;
  const otherClauses = [{ title: '驻场', text: '每月一天' }];
  const amended = await post('/v1/contracts?effectiveFrom=2026-01-05', {
    ...source,
    tax: { percent: 6 },
    otherClauses,
    paymentSchedule: [{ on: '2025-07-15', percent: 100 }],
  });
  expect(amended.status, amended.text).toBeLessThan(300);
  const preview = (cells) => load(file(`长青,2026/7/1,${cells}\n`), '&dryRun=true');
  expect((await preview('10万,gold,已付清')).contract.paid).toBe(10_600_000);
  expect((await preview('10万,standard')).notes).toContain('termsNotContinued');
  expect((await preview('')).notes).toContain('scheduleNotContinued');
  expect((await load(`${file()},已付清`, '&dryRun=true')).contract.paid).toBe(10_000_000);

  const next = await load(file('长青,2027/7/1,12万\n长青,2026/7/1,11万\n'));
  expect(next.notes).toContain('termsContinued');
  expect(next.contract.plan).toBe('gold');
  expect(await store.contracts.get(scope, next.contract.id)).toMatchObject({
    annualFee: { amount: 12e6 },
    tax: { milliPct: 6_000 },
    otherClauses,
    paymentSchedule: [{ on: '2027-07-15' }],
  });
});

test('a file with one month’s receipts cancels nothing unasked, and nor does the first file afterwards', async () => {
  const main = `${head}博安,2025/6/1,,8万,4万,\n博安,2025/6/1,,8万,1万,2025/7/1`;
  const month = `${head}博安,2025/6/1,,,8000,2026/1/4`;
  await load(main);
  expect((await send(month)).status).toBe(422);
  for (const [file, query] of [[month, '&similar=add'], [month], [main]]) {
    const { contract, notes } = await load(file, query);
    expect(notes).toContain('paymentsKept');
    expect((await store.accounts.read(scope, { contract: contract.id })).statement.closing).toBe(3_200_000);
  }
});

test('equal payments with different references both count, once', async () => {
  const file = [
    '客户,开始日期,年费,收款日期,收款金额,流水号',
    ...['A1', 'A2', 'A2'].map((no) => `甲星,2025/6/1,10万,2025/6/5,5万,${no}`),
  ].join('\n');
  await load(file);
  expect(await paymentsOf((await load(file)).contract)).toHaveLength(2);
});

test('a debt under instalments says how it is read, and so does a number that comes later', async () => {
  expect((await load('客户,开始日期,年费,付款方式,欠款\n乙川,2025/9/1,12万,季付,9万')).notes).toContain(
    'balanceIsDue',
  );
  expect((await load('客户,开始日期,合同编号\n乙川,2025/9/1,QY-7')).notes).toContain('titleKept');
});

test('a column subscribes contacts, of whom there may be more than twenty', async () => {
  const others = Array.from({ length: 24 }, (_, i) => `订阅医疗,职员${i},u${i}@dy.example,,2026/6/30`);
  const file = (choice) =>
    [
      '客户名称,联系人,邮箱,订阅,合同到期日',
      `订阅医疗,丁一,ding@dy.example,${choice},2026/6/30`,
      ...others,
    ].join('\n');
  for (const [choice, subscribed] of [
    ['是', true],
    ['否', false],
    ['', false],
  ]) {
    const { contacts } = await store.registers.get(
      scope,
      'customers',
      (await load(file(choice))).customer.id,
    );
    expect(contacts.map((one) => one.subscribed)).toEqual([subscribed, ...others.map(() => undefined)]);
  }
  expect((await send(file('也许'))).status).toBe(422);
});

test('a contact who stands only beside one plant is that plant’s contact, also in a second import', async () => {
  const file = `客户名称,站点,联系人,邮箱
瑞康医疗,苏州厂,王芳,wang@rk.example
瑞康医疗,成都厂,刘洋,liu@rk.example
瑞康医疗,苏州厂,陈静,chen@rk.example
瑞康医疗,成都厂,陈静,chen@rk.example`;
  const sitesOf = async (name) =>
    (await store.senders.find('north', 'email', `${name}@rk.example`)).senders.map(({ sites }) => sites);
  for (const outcome of ['created', 'unchanged']) {
    const { customer } = await load(file);
    expect(customer.outcome).toBe(outcome);
    expect(await Promise.all(['wang', 'liu', 'chen'].map(sitesOf))).toEqual([
      [[`${customer.id}-site-1`]],
      [[`${customer.id}-site-2`]],
      [undefined],
    ]);
  }
  await load('客户名称,站点,联系人,邮箱\n瑞康医疗,苏州厂,王芳,wang@rk.example');
  expect((await sitesOf('wang'))[0]).toHaveLength(1);
});

test.each([
  ['their role', { roles: ['customer'] }],
  ['their address', { contacts: { email: 'lin@acme.example' } }],
])('a person who is a customer’s by %s does not become staff', async (_, more) => {
  const colleague = { id: 'chen', name: 'Chen', customer: 'acme', contacts: { email: 'chen@acme.example' } };
  const { json } = await world.as('lead', 'PUT', '/v1/registers/people', {
    body: { rows: [colleague, { id: 'lin', name: 'Lin', ...more }] },
  });
  expect(json.errors).toMatchObject([{ path: '/rows/1/customer', messageCode: 'register.customerOrStaff' }]);
});
