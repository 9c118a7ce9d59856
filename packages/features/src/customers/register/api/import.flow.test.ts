import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openWorld, type World } from '../../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

const send = (register: string, raw: string | Buffer, query = '', type = 'text/csv') =>
  world.as('lead', 'POST', `/v1/registers/${register}/import?reason=test${query}`, {
    raw: new Uint8Array(Buffer.from(raw)),
    type,
  });
const put = (register: string, row: object) =>
  world.as('lead', 'PUT', `/v1/registers/${register}`, { body: { rows: [row], reason: 'test' } });
const row = async (register: string, id: string) =>
  (await world.as('agent', 'GET', `/v1/registers/${register}/${id}`)).json;

describe('an import changes only the columns that the file has', () => {
  const manager = (id: string) => ({
    id,
    name: '赵敏',
    roles: ['manager'],
    contacts: { email: 'zm@vendor.example' },
  });

  test('adding a phone number keeps role and email; the dry run and the result show the field', async () => {
    await put('people', manager('m-1'));
    const csv = '编号,电话\nm-1,13800000001\n';
    const result = {
      created: 0,
      updated: 1,
      unchanged: 0,
      changes: [{ id: 'm-1', field: 'contacts.phone', old: null, new: '13800000001' }],
    };
    expect((await send('people', csv, '&dryRun=true')).json).toEqual({ ...result, dryRun: true });
    expect((await send('people', csv)).json).toEqual(result);
    expect(await row('people', 'm-1')).toMatchObject({
      ...manager('m-1'),
      contacts: { email: 'zm@vendor.example', phone: '13800000001' },
    });
  });

  test.each<[string, string, string, string, string[]]>([
    ['an empty cell changes nothing', 'id,姓名,角色,邮箱\nm-2,,,\n', '', 'text/csv', []],
    ['nor does a dash or 无', 'id,角色,邮箱\nm-2,无,-\n', '', 'text/csv', []],
    ['nor an empty string', '[{"id":"m-2","roles":"","contacts":{"email":""}}]', '', 'application/json', []],
    ['null in a cell clears', 'id,邮箱\nm-2,null\n', '', 'text/csv', ['contacts.email']],
    [
      'replace clears an empty cell',
      'id,name,角色,邮箱\nm-2,赵敏,manager,\n',
      '&replace=true',
      'text/csv',
      ['contacts.email'],
    ],
    ['a line that is cut off clears nothing', 'id,name,邮箱\nm-2,赵敏', '', 'text/csv', []],
    [
      'replace resets the others',
      'id,name\nm-2,赵敏\n',
      '&replace=true',
      'text/csv',
      ['roles', 'contacts.email'],
    ],
    [
      'YAML merges too',
      '- { id: m-2, contacts: { phone: "1" } }',
      '',
      'application/yaml',
      ['contacts.phone'],
    ],
    ['null clears', '[{"id":"m-2","roles":null}]', '', 'application/json', ['roles']],
  ])('%s', async (_, raw, query, type, fields) => {
    await put('people', manager('m-2'));
    const { status, json } = await send('people', raw, query, type);
    expect(status).toBe(200);
    expect({ changes: [], ...json }).toMatchObject({ changes: fields.map((field) => ({ field })) });
  });

  test("a row changes the customer's contact that it names, and keeps the others", async () => {
    const contacts = [{ name: '王芳', email: 'wf@c.example' }, { name: '马丽' }];
    await put('customers', { id: 'two', name: 'Two', tier: 'premium', contacts });
    await send('customers', '编号,联系人,电话\ntwo,马丽,021-1\n');
    expect(await row('customers', 'two')).toMatchObject({
      tier: 'premium',
      contacts: [contacts[0], { name: '马丽', phone: '021-1' }],
    });
  });

  test('empty cells of a workbook keep the other people’s phone numbers', async () => {
    await put('people', { ...manager('m-3'), contacts: { phone: '13800000003' } });
    await put('people', manager('m-4'));
    const sheet = sheetOf([
      ['工号', '手机号', '邮箱'],
      ['m-3', null, 'm3@vendor.example'],
      ['m-4', '13800000004', ' '],
    ]);
    const { json } = await send('people', Buffer.from(xlsxOf({ sheets: { 人员: sheet } })));
    expect(json.changes.map(({ id, field, old }) => [id, field, old])).toEqual([
      ['m-3', 'contacts.email', null],
      ['m-4', 'contacts.phone', null],
    ]);
  });

  test('empty cells keep a customer’s contacts, and a number without a name goes to none of several', async () => {
    const contacts = [{ name: '王芳', email: 'wf@k.example', phone: '021-2' }];
    await put('customers', { id: 'kept', name: 'Kept', tier: 'premium', contacts });
    const head = 'id,tier,联系人,邮箱,电话\n';
    for (const line of ['kept,,,,', 'kept,,王芳,,', 'kept,,马丽,,']) await send('customers', head + line);
    expect((await send('customers', `${head}kept,,,,021-3`)).status).toBe(422);
    expect(await row('customers', 'kept')).toMatchObject({
      tier: 'premium',
      contacts: [...contacts, { name: '马丽' }],
    });
  });

  test('a row that somebody changed in the meantime is not overwritten', async () => {
    const { registers } = world.store;
    const scope = world.scopeOf('lead');
    const basedOn = await registers.getMany(scope, 'groups', ['dba']);
    await put('groups', { id: 'dba', name: 'Databases' });
    const rows = [{ id: 'dba', name: 'Data', members: [] }];
    await expect(registers.import(scope, 'groups', rows, { reason: 'r', basedOn })).rejects.toMatchObject({
      code: 'register.conflict',
    });
    expect(await row('groups', 'dba')).toMatchObject({ name: 'Databases' });
  });
});

describe('coded values', () => {
  test('roles, people, groups and choices are known by name and in any case', async () => {
    const csv =
      '工号,姓名,角色,上级,组,语言,地址\nE001,张三,组长；Project Manager,李四,WMS,英文,上海市\ne002,李四,ＱＡ,,,,\n';
    expect((await send('people', csv)).json).toMatchObject({ created: 2, ignored: [{ code: 'column' }] });
    expect(await row('people', 'e001')).toMatchObject({
      roles: ['lead', 'project-manager'],
      manager: 'e002',
      groups: ['wms'],
      locale: 'en',
    });
    expect(await row('people', 'e002')).toMatchObject({ roles: ['qa'] });
  });

  test.each([
    ['people', 'id,name,roles\nx,X,wizard', '/line 2/roles/0'],
    ['people', 'id,name,groups\nx,X,nope', '/line 2/groups/0'],
    ['sites', 'id,name,customer,modules\nx,X,acme,inventory;nope', '/line 2/modules/1'],
    ['groups', 'id,name,lead\nx,X,nope', '/line 2/lead'],
    ['rotas', 'id,name,people,startsOn\nx,X,nope,2026-01-05', '/line 2/people/0'],
    ['changes', 'id,module\nc-1,nope', '/line 2/module'],
    ['modules', 'id,groupByClass.code\nquality,nope', '/line 2/groupByClass/code'],
  ])('%s refuses a code that nothing matches, unless allowed: %j', async (register, csv, path) => {
    expect((await send(register, csv)).json.errors).toMatchObject([{ path, code: 'unknown' }]);
    const allowed = await send(register, csv, '&allowUnknown=true&dryRun=true');
    expect(allowed.json).toMatchObject({ warnings: [{ path }] });
  });

  test('a name that two people share is refused', async () => {
    const { json } = await send('people', 'id,name,manager\nt-1,王伟,\nt-2,王伟,\nt-3,孙三,王伟\n');
    expect(json.errors).toMatchObject([{ code: 'ambiguous', message: expect.stringContaining('t-1, t-2') }]);
  });

  test('PUT translates role names, and warns of a role that a later contract may define', async () => {
    const { json } = await put('people', { id: 'p-1', name: 'P', roles: ['组长', 'director'] });
    expect(json).toMatchObject({ created: 1, warnings: [{ path: '/rows/0/roles/1', code: 'unknown' }] });
    expect(await row('people', 'p-1')).toMatchObject({ roles: ['lead', 'director'] });
    expect((await send('people', 'id,电话\np-1,1\n')).json).toMatchObject({ updated: 1 });
  });
});

test("times are in the zone of the row's site; an ambiguous date needs the option", async () => {
  await put('sites', { id: 'berlin', name: 'Berlin', customer: 'acme', timeZone: 'Europe/Berlin' });
  const csv = (at: string) => `id,site,what,by,at\nz-1,berlin,x,y,${at}\n`;
  expect((await send('changes', csv('05/07/2026 17:30'))).json.errors).toMatchObject([
    { path: '/line 2/at', code: 'ambiguousDate', message: expect.stringContaining('--date-order') },
  ]);
  await send('changes', csv('05/07/2026 17:30'), '&dateOrder=dmy');
  expect(await row('changes', 'z-1')).toMatchObject({ at: '2026-07-05T17:30:00+02:00' });
  expect((await send('changes', 'id,时间\nz-1,2026年7月5日 17：30\n')).json).toMatchObject({ unchanged: 1 });
  expect((await send('changes', csv('2026-07-05T15:30:00Z'))).json).toMatchObject({ unchanged: 1 });
});

test("a time without a site is in the vendor's zone", async () => {
  await send('freezes', '编号,名称,类型,开始,结束\nf-1,盘点,span,2026/6/28 18:00,2026/6/29 8:00\n');
  expect(await row('freezes', 'f-1')).toMatchObject({
    name: { zh: '盘点', en: '盘点' },
    when: { from: '2026-06-28T18:00:00+08:00', to: '2026-06-29T08:00:00+08:00' },
  });
});

test('an ambiguous encoding is refused, and the option settles it', async () => {
  const bytes = Buffer.from('id,name\np-a,Jürgen Müller\n', 'latin1');
  expect((await send('people', bytes)).json.errors).toMatchObject([{ code: 'encoding' }]);
  await send('people', bytes, '&encoding=windows-1252');
  expect(await row('people', 'p-a')).toMatchObject({ name: 'Jürgen Müller' });
});

test('codes that name no row are folded too, and exports keep their digits', async () => {
  await send('version-plans', 'id,客户,产品,版本,日期\n="007",ACME,ＥＲＰ,8．5．0,2026/9/30\n');
  expect(await row('version-plans', '007')).toMatchObject({
    product: 'erp',
    version: '8.5.0',
    on: '2026-09-30',
  });
  await send('people', 'id,电话\nwang.fang,13800000001.0\n');
  expect(await row('people', 'wang.fang')).toMatchObject({ contacts: { phone: '13800000001' } });
});

test('a product keeps the capitals with which it is installed', async () => {
  await send('sites', 'id,installed\nacme-shanghai,"[{""product"":""甬信ERP"",""version"":""8.1.0""}]"\n');
  await send('version-plans', 'id,客户,产品,版本,日期\nnext,acme,甬信ERP,8.5.0,2026/9/30\n');
  expect((await row('version-plans', 'next')).product).toBe('甬信ERP');
});

test('a phone number in scientific notation is refused', async () => {
  expect((await send('people', 'id,电话\nli.wei,1.38E+10\n')).json.errors).toMatchObject([
    { code: 'rounded' },
  ]);
});

test('130,000 rows are refused with the limit', async () => {
  const { status, json } = await send('groups', `id,name\n${'a,b\n'.repeat(130_000)}`);
  expect([status, json.errors[0]?.code]).toEqual([422, 'tooMany']);
  expect(json.detail).toContain('50,000');
});

test('a refusal beyond the first transaction leaves every row unwritten', async () => {
  const raw = `id,name\n${Array.from({ length: 5_000 }, (_, i) => `g-${i},G\n`).join('')}wms,Renamed\n`;
  const { json } = await world.as('lead', 'POST', '/v1/registers/groups/import', { raw, type: 'text/csv' });
  expect(json.errors).toMatchObject([{ path: '/reason' }]);
  expect(await world.store.registers.get(world.scopeOf('lead'), 'groups', 'g-0')).toBeUndefined();
});

test('a person without a customer is refused if a known customer’s person has their mail domain', async () => {
  await put('people', {
    id: 'known',
    name: '王芳',
    customer: 'acme',
    contacts: { email: 'wang@kangtai.example' },
  });
  const { json } = await send('people', 'id,name,email\nforgotten,唐敏,tang@kangtai.example');
  expect(json.errors).toMatchObject([{ path: '/line 2/customer', code: 'required' }]);
});
