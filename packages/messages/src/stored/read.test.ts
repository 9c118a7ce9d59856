import { expect, test } from 'vitest';
import { findings } from '../en/findings/index.ts';
import { localize } from '../localize.ts';
import { english, type Message, msg } from '../message.ts';
import { storedIn } from './read.ts';

/** As earlier releases stored them. */
test.each([
  [
    'read 100 = written 98 + held back 1 + merged 1; the target has 98',
    '读取 100 = 写入 98 + 隔离 1 + 合并 1；目标库有 98 行',
  ],
  [
    '128 checksums over 900 rows of lot, 12 rows of lot_note agree',
    '128 个校验和一致，覆盖 lot 的 900 行, lot_note 的 12 行',
  ],
  ['1 of 64 checksums of item differ', 'item 的 64 个校验和中有 1 个不同'],
  ['no checksum differs', '没有校验和不同'],
  ['the source has 1201 rows, 1200 were read', '源库有 1201 行，已读取 1200 行'],
  ['no row breaks it', '没有违反的行'],
  ['broken by 2 rows', '2 行违反'],
  ['7 rows are the same on both sides', '两侧 7 行相同'],
  ['every row that was held back is settled', '隔离的行均已处理'],
  ['1 changed in hurt.name, 2 missing in hurt', 'hurt.name 有 1 处不同，hurt 缺少 2 行'],
  [
    'erp@10.0.0.7:22: the host shows another ssh-ed25519 key than the one that is pinned',
    'erp@10.0.0.7:22：主机出示的 ssh-ed25519 公钥与登记的公钥不同',
  ],
  [
    'there is no secret OLD; put it with `perennial secret put OLD`',
    '没有名为 OLD 的密钥；请用 `perennial secret put OLD` 存入',
  ],
  ["as the plan's own user: 1 rows", '以方案自身的用户查询到 1 行'],
  [
    'Source table sales.invoice is neither migrated nor excluded. Add it to `tables`, or to `exclude` with a reason.',
    '源表 sales.invoice 既未迁移，也未排除。请将其加入 `tables`，或加入 `exclude` 并写明原因。',
  ],
  ['as warehouse: 20 rows', '以角色 warehouse 查询到 20 行'],
])('"%s" is said in Chinese', (english, chinese) => {
  expect(storedIn('zh-CN', english)).toBe(chinese);
  expect(storedIn('en', english)).toBe(english);
});

test.each([
  'out of shared memory: try later',
  'there is no ticket T-9999',
  'the archive lost 3 rows of lot, and nobody knows why',
  'The load has not ended. Nobody has translated this sentence.',
])('"%s" is not known and stays whole in English', (text) => {
  expect(storedIn('zh-CN', text)).toBe(text);
});

test.each([
  [
    'table "cust" of the source has no column "telefon"; there are: cust_no, tel: correct the name',
    '源库的表“cust”没有列“telefon”；现有：cust_no，tel：请更正名称',
  ],
  ['the target has no table "itmes": did you mean "items"?', '目标库没有表“itmes”：是否指“items”？'],
  [
    'nothing is written to "code" (text) of "item", which is NOT NULL without a default: map it: { to: code, value: … }',
    '“item”的列“code”（text）为 NOT NULL 且没有默认值，但方案没有写入它：请补充映射：{ to: code, value: … }',
  ],
  [
    'up to 20 characters do not fit varchar(5): rows whose value does not fit are held back',
    '最长 20 个字符，超出 varchar(5)：值不符合的行会被隔离',
  ],
  [
    'called off: checkReverse: 1 rows written since the flip would stay in the new system: the old system does not take them; call it again',
    '已取消：checkReverse：切换后写入的 1 行会留在新系统：旧系统不接受；请重新下达',
  ],
  [
    'state has only "new", "active", not "in use", "gone": rows whose value does not fit are held back',
    'state 只有 "new", "active"，没有 "in use", "gone"：值不符合的行会被隔离',
  ],
  [
    'GRANT USAGE ON SCHEMA "app" and GRANT SELECT, INSERT ON "app"."item" to that user',
    '请为该用户执行 GRANT USAGE ON SCHEMA "app" 和 GRANT SELECT, INSERT ON "app"."item"',
  ],
  ['rows are held back (5 by not-null); fix or waive them', '有行被隔离（not-null 5 行）；请修正或放弃'],
])('"%s"', (english, chinese) => expect(storedIn('zh-CN', english)).toBe(chinese));

test('translates each line, nested findings and sequences of sentences', () => {
  const why = english('run.writesStay', { rows: 2, why: msg('run.rejectedBySource') });
  const text = [
    english('run.rollbackCancelled', { why }),
    `item: ${english('verify.sourceCountNow', { rows: 5, read: 4 })} ${english('verify.allMatch')}`,
    '17, a row of the user',
  ].join('\n');
  expect(storedIn('zh-CN', text).split('\n')).toEqual([
    '回退已取消（割接后写入的 2 行将留在新系统。旧系统拒绝接收这些行。），请重新发起。',
    'item：源库现有 5 行，已读取 4 行。校验和全部一致。',
    '17, a row of the user',
  ]);
});

test('a value does not swallow a next sentence that begins with a number', () => {
  const counts = { before: 1, after: 2 };
  const text = `${english('verify.rowCounts', counts)} ${english('verify.unmatchedRows', counts)}`;
  expect(storedIn('zh-CN', text)).toBe(
    '查询在源库返回 1 行，在目标库返回 2 行。1 行仅源库有，2 行仅目标库有。',
  );
});

test('every finding of the catalogue is recognised from its English text', () => {
  const build = msg as (code: string, params: Record<string, string>) => Message;
  const missed = Object.entries<string>(findings).flatMap(([code, text]) => {
    if (
      text.includes(', plural,') ||
      (!/[a-z]{2}/.test(text.replaceAll(/\{.*\}/g, '')) && text.startsWith('{'))
    )
      return [];
    const names = [...text.matchAll(/\{(\w+)\}/g)].map(([, name = ''], i) => [
      name,
      name === 'hint' ? '' : `x${i}`,
    ]);
    const message = build(code, Object.fromEntries(names));
    const read = storedIn('zh-CN', message.message);
    return read === localize(message, 'zh-CN') ? [] : [`${code}: ${read}`];
  });
  expect(missed).toEqual([]);
});
