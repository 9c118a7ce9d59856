/** Runs the commands of the guides about people, imports, the inbox and money, as they are printed. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dayAt } from '@perennial/domain/time/china';
import { addDays } from '@perennial/domain/time/dates';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { expect, test } from 'vitest';
import { openReader } from '../guides/reader.ts';
import { inboxOf } from '../vendor/inbox.ts';

const today = dayAt(Date.now());
const daysAhead = (days) => addDays(today, days);
const heading = '单号,标题,状态,创建时间';

const addPeople = async ({ admin, found, acceptMailed }) => {
  await found(await admin.follow('small-team', 'init'));
  await admin.follow('users-and-roles', 'login', { input: await admin.credentials() });
  await admin.follow('small-team', 'vendor set');
  for (const words of ['user add', 'user invite', 'user grant zhou-na'])
    await admin.follow('users-and-roles', words);
  await admin.shell('perennial user add gao-feng --name 高峰 --email gao.feng@audit.example');
  expect(await admin.follow('users-and-roles', 'user grant gao-feng')).toContain('auditor');
  await acceptMailed('zhou-na', 'zhou.na@huaxin.example');
  expect(await admin.follow('users-and-roles', 'user list')).toMatch(/zhou-na .* agent/);
};

const takeOverKey = async ({ admin }, other) => {
  const { id } = await other.json('key create --name gateway --role agent --expires +30d');
  expect(await admin.follow('administration', 'key rotate', { own: { KEY_ID: id } })).toContain('pk_');
};

const importPeople = async ({ admin, write }) => {
  await admin.follow('registers', 'register example');
  await write('people.csv', '序号,工号,手机号\n1,zhou-na,13800000001\n');
  await admin.follow('registers', '--dry-run');
  expect(await admin.follow('registers', 'register import')).toContain('created 0, updated 1, unchanged 0');
};

const moveIn = async ({ admin, write }) => {
  await admin.follow('moving-in', 'customer template');
  await admin.follow('moving-in', '--dry-run');
  await admin.follow('moving-in', 'customer import', { own: { '2026-12-31': today } });
  const rows = [
    [...heading.split(','), '站点'],
    ['A-1', '标签错位', '已关闭', '2021/3/4 9:30', 'Plant 1'],
  ];
  await write('last-year.xlsx', xlsxOf({ sheets: { 工单: sheetOf(rows) } }));
  expect(await admin.follow('moving-in', 'import tickets')).toContain('Imported: 1');
  await admin.follow('moving-in', 'customer release');
  expect((await admin.json('customer held')).items).toEqual([]);
};

const importTickets = async ({ admin, write, cwd }) => {
  await write('old.csv', `${heading}\nOLD-1,灭菌批记录缺页,已关闭,2021/3/4 9:30\n`);
  await admin.follow('import', '--dry-run');
  const [id] = /imp-\w+/.exec(await admin.follow('import', 'import tickets'));
  const exported = async (words) => {
    await admin.follow('import', words);
    return readFile(join(cwd, 'tickets.ndjson'), 'utf8');
  };
  expect(await exported('--out')).toContain('灭菌批记录缺页');

  expect(await admin.follow('import', 'import list')).toContain(id);
  const own = { 'imp-3f2a9c41d07e': id };
  await admin.follow('import', '--dry-run', { own });
  await admin.follow('import', 'withdraw', { own });
  const rest = await exported('export tickets');
  expect(rest).toContain('标签错位');
  expect(rest).not.toContain('灭菌批记录缺页');
};

const changeFee = async ({ admin, write }) => {
  const example = await admin.json('contract example');
  const { phases: _, ...terms } = example;
  const contract = (amount) =>
    JSON.stringify({
      ...terms,
      id: 'acme-2026',
      from: daysAhead(-300),
      to: daysAhead(64),
      annualFee: { currency: 'CNY', amount },
    });
  await write('contract.yaml', contract(5_000_000));
  await admin.shell('perennial contract apply contract.yaml --reason signed');
  await write('contract.yaml', contract(6_000_000));
  await admin.follow('renew-a-contract', '--dry-run');
  await admin.follow('renew-a-contract', 'contract apply');
  expect(await admin.shell('perennial contract show acme-2026')).toContain('60,000');
};

const workInbox = async (lead) => {
  const { no } = await lead.json(
    'ticket open --site acme-shanghai --module inventory --impact user --urgency low --title 王芳的标签打印不全 --description 见王芳的截图 --requester 王芳 --email wang.fang@acme.example',
  );
  expect(await lead.follow('daily-work', '--view team')).toContain(no);
  await lead.shell(`perennial ticket assign ${no} --to li-wei`);
  expect(await lead.follow('daily-work', 'perennial inbox')).toContain(no);
  expect(await lead.follow('daily-work', '--snooze', { own: { 'TS-1001': no } })).not.toContain(no);
  return no;
};

const bill = async ({ stack }, lead) => {
  const owner = inboxOf(stack, 'ma.li@acme.example');
  const follow = (words, own) => lead.follow('report-and-bill', words, { own });
  expect(await follow('report quarterly')).toContain('goes to the customer');
  await owner.next('季度');

  const agree = () => lead.shell('perennial customization agree CU-1001 --via paper --name 马丽');
  await follow('customization request');
  await follow('customization estimate', { '2027-03-31': daysAhead(30) });
  await agree();
  await follow('customization deliver');
  await agree();
  await lead.eventually('statement show acme-2026').toSatisfy((it) => JSON.stringify(it).includes('CU-1001'));
  expect(await follow('statement show')).toContain('3,000.00');

  const [year, month] = daysAhead(-95).split('-');
  await follow('statement submit', { '2026-Q4': `${year}-Q${Math.ceil(month / 3)}` });
  await owner.next('对账单');
  expect(await follow('statement receive', { '2027-01-15': today })).toContain('30,000.00');
  expect(await follow('statement receivables')).toContain('Acme');
};

const renew = async (lead) => {
  await lead.follow('renew-a-contract', 'renewal offer');
  await lead.follow('renew-a-contract', 'renewal lost');
  await lead.shell('perennial renewal lost acme --undo');
  expect(await lead.follow('renew-a-contract', 'renewal record')).toContain('63,000');
};

const erase = async ({ admin }, officer, ticket) => {
  await admin.shell(`perennial user add p-7 --name 钱小七 --email qian.xiaoqi@huaxin.example
    perennial ticket update ${ticket} --visibility internal --text 钱小七来过电话
    perennial user erase p-7 --reason "written request"`);
  await officer.shell('perennial user erase p-7 --confirm --reason "request checked"');
  await admin.eventually('user erase p-7 --status').toMatchObject({ state: 'done' });
  expect(await admin.follow('users-and-roles', '--review')).toContain('钱小七来过电话');
  const { items } = await admin.json('user erase p-7 --review');
  await admin.follow('users-and-roles', '--tick', {
    own: { 'ITEM ITEM': items.map(({ id }) => id).join(' ') },
  });
  await admin.eventually(`ticket show ${ticket}`).toSatisfy((it) => !JSON.stringify(it).includes('钱小七'));
};

test('people, imports, the inbox and money', { timeout: 900_000 }, async () => {
  const reader = await openReader('office');
  const { admin, stack } = reader;
  await addPeople(reader);
  const lead = await reader.hire('li-wei', 'lead');
  const deputy = await reader.hire('sun-li', 'administrator');
  await takeOverKey(reader, deputy);
  await importPeople(reader);
  await moveIn(reader);
  await reader.write('acme.csv', 'id,name\nacme,Acme\n');
  await reader.write('sites.csv', 'id,name,customer\nacme-shanghai,上海工厂,acme\n');
  await reader.write(
    'owner.csv',
    'id,name,customer,roles,contacts.email\nma-li,马丽,acme,customer-owner,ma.li@acme.example\n',
  );
  await admin.shell(`perennial register import customers acme.csv
    perennial register import sites sites.csv
    perennial register import people owner.csv`);
  await changeFee(reader);
  await importTickets(reader);
  const ticket = await workInbox(lead);
  await bill(reader, lead);
  await renew(lead);
  await erase(reader, deputy, ticket);
  expect(await admin.follow('users-and-roles', 'recover-admin', { own: { './data': stack.dir } })).toMatch(
    /http\S+#/,
  );
  reader.expectAllFollowed();
});
