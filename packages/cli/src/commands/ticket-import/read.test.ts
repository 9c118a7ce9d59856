import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ColumnMap } from '@perennial/domain/desk/ticket-import/column-map';
import type { Entry } from '@perennial/features/desk/ticket-import/read/entry';
import { fromJiraMarkup, fromZentaoMarkup } from '@perennial/features/desk/ticket-import/read/markup';
import { readTableTickets, type TableOptions } from '@perennial/features/desk/ticket-import/read/read-table';
import { readTime } from '@perennial/features/desk/ticket-import/read/times';
import { afterAll, expect, test } from 'vitest';
import { hashAttachments } from './attachments.ts';
import { readNdjsonTickets } from './read-ndjson.ts';

const dir = await mkdtemp(join(tmpdir(), 'ticket-import-'));
afterAll(() => rm(dir, { recursive: true }));

const noMap: ColumnMap = { commentVisibility: 'internal', columns: {}, values: {}, defaults: {} };
const noOrder = { order: undefined, stated: false, timeZone: undefined };

const saved = async (lines: string[]): Promise<string> => {
  await writeFile(join(dir, 'file'), lines.join('\n'));
  return join(dir, 'file');
};

const table = async (lines: string[], options: Partial<TableOptions> = {}) => {
  const warnings: (string | undefined)[] = [];
  const warn: TableOptions['warn'] = ({ messageCode }) => void warnings.push(messageCode);
  const entries = await Array.fromAsync(
    readTableTickets(await saved(lines), { map: noMap, hasFiles: false, warn, ...options }),
  );
  return { entries, tickets: entries.map(({ ticket }) => ticket), warnings };
};

const errorsOf = (entries: Entry[]): string[] =>
  entries.flatMap(({ line, errors }) => errors.map(({ path, code }) => `${line} ${path} ${code}`));

test('Jira’s export is read with its repeated columns and local dates', async () => {
  const { entries, tickets, warnings } = await table([
    'Summary,Issue key,Issue id,Issue Type,Status,Status Category,Priority,Resolution,Reporter,Created,Resolved,Labels,Labels,Attachment,Comment,Comment',
    '盘点差异,ERP-7,10007,Bug,UAT passed,Done,Highest,Fixed,wang.fang,05/Jan/25 3:07 PM,06/一月/25 9:00 上午,wms,月结,05/Jan/25 3:08 PM;wang.fang;a;b.png;https://jira.example/1,"05/Jan/25 4:00 PM;li.wei;first; second\nthird",',
  ]);
  expect(errorsOf(entries)).toEqual([]);
  expect(tickets).toMatchObject([
    {
      source: 'jira',
      id: 'ERP-7',
      title: '盘点差异',
      state: 'closed',
      type: 'incident',
      level: 'P1',
      tags: ['wms', '月结'],
      openedAt: '2025-01-05T15:07:00',
      closedAt: '2025-01-06T09:00:00',
      requester: { name: 'wang.fang' },
      messages: [
        { at: '2025-01-05T16:00:00', author: 'li.wei', visibility: 'internal', text: 'first; second\nthird' },
        { visibility: 'internal', text: 'a;b.png\nhttps://jira.example/1' },
        { text: 'Resolution: Fixed' },
      ],
    },
  ]);
  expect(warnings).toEqual(['ticketImport.columnsIgnored', 'ticketImport.linkKept']);
});

test('a column map names columns, values and defaults', async () => {
  const map: ColumnMap = {
    commentVisibility: 'public',
    columns: { id: ['流水号'], title: ['内容'], openedAt: ['来电'], comments: ['跟进'] },
    values: { state: { 已回访: 'closed' }, customer: { 艾克美: 'acme' } },
    defaults: { channel: 'phone' },
  };
  const lines = [
    '流水号,内容,来电,状态,客户,跟进',
    '0012,打印失败,2025年3月4日 下午2点,已回访,艾克美,已重装驱动',
  ];
  expect((await table(lines, { map, timeZone: 'Asia/Shanghai' })).tickets).toMatchObject([
    {
      id: '0012',
      title: '打印失败',
      description: '',
      state: 'closed',
      customer: 'acme',
      channel: 'phone',
      openedAt: '2025-03-04T14:00:00+08:00',
      messages: [{ visibility: 'public', text: '已重装驱动' }],
    },
  ]);
  await expect(table(lines)).rejects.toThrow('no column for id, title, openedAt');
  await expect(table(lines, { map: { ...map, columns: { ...map.columns, site: ['厂'] } } })).rejects.toThrow(
    'no column 厂',
  );
});

test('the order of day and month is given, proven by a later row, or an error', async () => {
  const lines = ['id,title,state,created', '1,a,closed,03/04/2025'];
  expect(errorsOf((await table(lines)).entries)).toEqual(['2 /openedAt ambiguousDate']);
  expect((await table(lines, { dateOrder: 'mdy' })).tickets[0]?.openedAt).toBe('2025-03-04T00:00:00');
  const proven = await table([...lines, '2,b,closed,25/04/2025']);
  expect([proven.tickets[0]?.openedAt, proven.warnings]).toEqual([
    '2025-04-03T00:00:00',
    ['ticketImport.orderProven'],
  ]);
  const mixed = await table([...lines, '2,b,closed,25/04/2025', '3,c,closed,04/25/2025']);
  expect(errorsOf(mixed.entries)).toEqual(['2 /openedAt ambiguousDate']);
  expect(readTime('25/04/03 9:00', { ...noOrder, order: 'dmy' })).toMatchObject({ code: 'shortYear' });
  expect(readTime('25/04/03 9:00', { ...noOrder, order: 'dmy', stated: true })).toBe('2003-04-25T09:00:00');
});

test('a state is never guessed, nor the level of an open ticket', async () => {
  const { entries, tickets } = await table([
    'id,title,state,priority,created,closed',
    '1,a,odd,,2025-01-01,',
    '2,b,,,2025-01-01,',
    '3,c,,odd,2025-01-01,2025-01-02',
    '4,d,处理中,odd,2025-01-01,',
  ]);
  expect(errorsOf(entries)).toEqual(['2 /state unknown', '3 /state required', '5 /level unknown']);
  expect(tickets[2]).toMatchObject({ state: 'closed', level: undefined });
});

test('serial dates, full-width ratings and other systems’ words are read', async () => {
  const { tickets } = await table([
    'id,title,state,priority,rating,created',
    '1,a,ＤＯＮＥ,P2 - High,４分,45720.3958333',
  ]);
  expect(tickets).toMatchObject([
    { state: 'closed', level: 'P2', rating: 4, openedAt: '2025-03-04T09:30:00' },
  ]);
  const path = await saved(['{"state":"Resolved","level":"p1","rating":"5","title":"a\\u0000"}']);
  const [entry] = await Array.fromAsync(readNdjsonTickets(path, { map: noMap, times: noOrder }));
  expect(entry?.ticket).toEqual({ state: 'closed', level: 'P1', rating: 5, title: 'a' });
});

test('a bad line of NDJSON fails alone, and a JSON document is refused', async () => {
  const read = async (lines: string[]) =>
    Array.fromAsync(readNdjsonTickets(await saved(lines), { map: noMap, times: noOrder }));
  const entries = await read([
    '\uFEFF{"id":7,"site":null,"title":"\\ud800"}\r',
    '',
    '{"id":',
    '7',
    '{"openedAt":"3/4/2025"}',
  ]);
  expect(entries[0]?.ticket).toEqual({ id: '7', title: '\uFFFD' });
  expect(errorsOf(entries)).toEqual(['3  json', '4  json', '5 /openedAt ambiguousDate']);
  await expect(read(['[', '{"id":1}', ']'])).rejects.toThrow('not NDJSON');
});

test('attachments are read only from inside their folder', async () => {
  const folder = join(dir, 'files');
  await mkdir(folder);
  await Promise.all([
    writeFile(join(folder, 'a.log'), 'log'),
    writeFile(join(dir, 'private'), 'x'),
    symlink(join(dir, 'private'), join(folder, 'link')),
  ]);
  const paths = ['a.log', '../private', join(dir, 'private'), 'link', 'absent'].map((path) => ({ path }));
  const attachments = [...paths, { name: 'b', content: 'bG9n' }, { path: 'a.log', sha256: '0' }];
  const entry: Entry = { line: 1, progress: 1, ticket: { attachments }, errors: [] };
  const files = await hashAttachments(entry, folder, () => undefined);
  expect(files.map(({ name, bytes }) => [name, bytes])).toEqual([
    ['a.log', 3],
    ['b', 3],
  ]);
  expect(entry.errors.map(({ messageCode }) => messageCode?.split('.')[1])).toEqual([
    'fileOutside',
    'fileOutside',
    'fileOutside',
    'fileMissing',
    'fileChanged',
  ]);
});

const sample = async (name: string) => {
  const read = await table([await readFile(join(import.meta.dirname, 'testing', name), 'utf8')], {
    explain: true,
  });
  expect(errorsOf(read.entries)).toEqual([]);
  expect(read.warnings).toEqual(
    ['recognised', 'columnsGuessed', 'columnsIgnored'].map((code) => `ticketImport.${code}`),
  );
  return read.tickets;
};

test('Zendesk’s export needs no map', async () => {
  expect(await sample('zendesk.csv')).toMatchObject([
    {
      source: 'zendesk',
      messages: [],
      tags: ['udi', 'label', 'printer'],
      channel: 'email',
      closedAt: '2025-03-04T09:30:00',
      rating: 5,
    },
    { state: 'open', level: 'P2', channel: 'portal', messages: [], rating: undefined },
  ]);
});

test('ZenTao’s export needs no map', async () => {
  expect(await sample('zentao.csv')).toMatchObject([
    {
      id: '71',
      state: 'closed',
      level: 'P2',
      moduleHint: '库存',
      assignee: undefined,
      closedAt: '2025-03-05T00:00:00',
    },
    { state: 'open', level: 'P3', assignee: '李伟', requester: { name: '王芳' }, closedAt: undefined },
    { state: 'closed', level: 'P1', closedAt: '2025-03-10T00:00:00' },
  ]);
  const resaved = await table(['Bug编号,Bug标题,严重程度,Bug状态,创建日期', '71.0,a,2.0,激活,2025-03-03']);
  expect(resaved.tickets).toMatchObject([{ id: '71', level: 'P2' }]);
  expect(fromZentaoMarkup('<p>数量<s>120</s>80&nbsp;&lt;p&gt;</p><p><lot>A</lot></p>')).toBe(
    '数量~~120~~80 <p>\n<lot>A</lot>',
  );
});

test('Jira’s authors keep their names and sides', async () => {
  expect(await sample('jira-ids.csv')).toMatchObject([
    {
      description: 'Steps\nPrint a label [shot.png]',
      messages: [
        { author: 'Former Colleague', fromHint: 'staff', text: '@Wang Fang which printer?' },
        { author: 'Wang Fang', fromHint: 'customer' },
        {},
      ],
    },
  ]);
});

test.each([
  ['*Stop* _now_, 请{*}立即{*}处理', 'Stop now, 请立即处理'],
  ['-120- 80, 10^-6^', '~~120~~ 80, 10^-6'],
  ['# a\n#* b\n# c', '1. a\n  • b\n2. c'],
  ['{code:sql}\n# *a*\n{code} {{_id_}} \\*b\\*', '# *a* _id_ *b*'],
  ['[Guide|https://a.example/x] [^a.log]', 'Guide (https://a.example/x) [a.log]'],
  ['||Lot||Qty||\n|A| |', '|Lot|Qty|\n|A| |'],
])('Jira’s markup %j becomes %j', (markup, text) => {
  expect(fromJiraMarkup(markup, String)).toBe(text);
});

test('text that only resembles markup stays', () => {
  const text = 'lot_no_old 3*4*5 count(*), sum(*) -5 to -3 2025-01-05 [ERROR] Help! Now! \\\\server\\share';
  expect(fromJiraMarkup(text, String)).toBe(text);
});
