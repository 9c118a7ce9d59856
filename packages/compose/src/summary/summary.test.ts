import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { diffRows } from '../contract-diff/rows.ts';
import { checkSetSummary } from './check-set.ts';
import { upgradeSummary } from './upgrade.ts';
import { costLines } from './words.ts';

const hour = 3_600_000;
const hours = { unit: 'hours', reserved: 10 * hour, drawn: 0, billed: 6 * hour };

test.each([
  [
    { held: [{ ...hours, rate: 50_000, currency: 'CNY' }] },
    '整项工作占用合同额度 10 小时，这部分不另收费。超出合同额度 6 小时，整项工作共另收 ¥3,000.00，不重复计费。',
  ],
  [{ held: [{ ...hours, reserved: 0 }] }, '超出合同额度 6 小时，合同未约定单价。'],
  [{ held: [], serviceRequest: { no: 'T-1001' } }, '额度和费用随服务请求 T-1001 结算。'],
  [{ held: [hours, hours] }, '按各客户的合同分别计入额度。'],
  [{ held: [] }, '本次签署不确认任何费用。'],
])('the cost of work is free only where the contract says so: %#', (cost, text) => {
  expect(costLines(cost, 'zh-CN').join('')).toBe(text);
});

test('an amendment is worded in yuan, hours and names', () => {
  const diff = [
    { path: '/annualFee', old: null, new: { currency: 'CNY', amount: 12_000_000 } },
    { path: '/levels/P3/clocks/resolution/target', old: '24h', new: '36h30m' },
    { path: '/obligations/owner', old: null, new: 'li-wei' },
  ];
  expect(diffRows(diff, { locale: 'zh-CN', currency: 'CNY', nameOf: () => '李伟' })).toEqual([
    ['年费 › 金额', '无', '¥120,000.00'],
    ['级别 › P3 › 解决 › 时限', '24 小时', '36 小时 30 分钟'],
    ['服务计划 › 责任人', '无', '李伟'],
  ]);
});

test('an amendment names working days, calendars and what earns a credit', () => {
  const late = { id: 'late', on: { clocks: ['response'] } };
  const diff = [
    { path: '/levels/P3/clocks/resolution/target', old: '2 working days', new: '3 working days, end of day' },
    { path: '/levels/P3/clocks/resolution/hours', old: '24x7', new: 'cn-office version 1' },
    { path: '/credits/clauses/late', old: null, new: { on: late.on, amount: '50000' } },
    { path: '/credits/clauses/any/amount', old: '200', new: '100' },
  ];
  const names = {
    calendars: [{ id: 'cn-office', nameZh: '中国办公时间' }],
    creditClauses: [late, { id: 'any', on: {} }],
    nameOf: () => undefined,
  };
  expect(diffRows(diff, { ...names, locale: 'zh-CN', currency: 'CNY' })).toEqual([
    ['级别 › P3 › 解决 › 时限', '2 个工作日', '3 个工作日（当日下班前）'],
    ['级别 › P3 › 解决 › 计时时段', '全天候', '工作日历“中国办公时间”第 1 版'],
    ['服务抵扣 › 每次首次响应超时 › SLA 指标', '无', '首次响应'],
    ['服务抵扣 › 每次首次响应超时 › 金额', '无', '¥500.00'],
    ['服务抵扣 › 工单每次 SLA 超时 › 金额', '¥2.00', '¥1.00'],
  ]);
});

test('a check set gives each script a purpose, and marks the vendor’s own', () => {
  const script = (id: string, text = 'true') => ({
    id,
    name: '磁盘',
    probe: { how: 'command', script: text },
  });
  const post = { id: 'monitor/order', name: '下单', probe: { how: 'http', url: 'site:/', body: '{}' } };
  const signed = { site: 's', checks: [script('monitor/disk', 'df'), script('monitor/old')] };
  const checks = [
    script('drill/clean-up'),
    script('drill/restore', "export SCRIPT='x'"),
    script('monitor/disk'),
    post,
  ];
  const { changes, risk } = checkSetSummary({ no: 'CS-1002', site: '一厂' }, { site: 's', checks }, signed)[
    'zh-CN'
  ];
  expect(changes).toEqual([
    '与已签署的清单相比：新增 3 项，修改 1 项，取消 1 项。',
    '灾备演练时把备份恢复为临时副本（服务商自编脚本，据其说明）',
    '监控系统是否正常运行：磁盘（服务商自编脚本，据其说明）',
    '灾备演练后删除临时副本',
    '监控系统是否正常运行',
  ]);
  expect(risk.join('')).toMatch(/3 项是脚本.*1 项会向系统提交请求/);
});

test.each([
  [1, true],
  [2, false],
])('an upgrade of plan version %i says whether changed data only warns', (version, warns) => {
  const plan = {
    version,
    release: { version: '9' },
    reason: '',
    impact: '',
    risk: 'normal',
    rehearsal: { waived: true },
    regression: [],
  };
  const facts = { no: 'U-1001', plan, sites: ['一厂'], rehearsedMs: 60_000, counts: {}, cost: { held: [] } };
  const { unchecked, time } = upgradeSummary('plan', facts)['zh-CN'];
  expect(unchecked.join('').includes('只记录警告')).toBe(warns);
  expect([unchecked[0], time.join('')]).toEqual([
    expect.stringContaining('未经演练'),
    expect.not.stringContaining('演练中停机'),
  ]);
});

test.each([
  [
    { rows: ['entries'], rehearsedRows: 20 },
    /^Data may be deleted.*: rows.*at least 20 rows/,
    /删除了 20 行/,
  ],
  [{ tables: ['*'], columns: ['a.b'] }, /: whole tables, columns\.$/, /整张表、整列/],
  [{ rehearsedRows: 0 }, /allows no deletion/, /不允许删除/],
  [{}, /unknown/, /无法确认/],
])('the first of an upgrade’s main points says whether data is deleted: %j', (given, english, chinese) => {
  const { en, 'zh-CN': zh } = upgradeSummary('plan', {
    no: 'U-1001',
    plan: aPlan({ version: 2 }),
    sites: ['一厂'],
    counts: { warnings: 9 },
    cost: { held: [] },
    deletions: { tables: [], rows: [], columns: [], files: [], ...given },
  });
  expect(en.brief).toEqual(
    [english, /^Time: ./, /Warnings: 9/, /^Money: ./].map((one) => expect.stringMatching(one)),
  );
  expect(zh.brief[0]).toMatch(chinese);
  expect(en.changes[0]).toBe(en.brief[0]);
});
