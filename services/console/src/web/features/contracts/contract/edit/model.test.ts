import { readFileSync } from 'node:fs';
import { clauseText } from '@perennial/compose/contract-diff/clause-text';
import { diffRows } from '@perennial/compose/contract-diff/rows';
import { checkContract } from '@perennial/domain/contracts/contract/check';
import { diffContracts } from '@perennial/domain/contracts/contract/diff';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { someFiles } from '@perennial/domain/contracts/contract/testing/any-file';
import { accepted } from '@perennial/domain/contracts/contract/testing/files';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { readYaml } from '@perennial/domain/input/yaml/edit';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { expect, test } from 'vitest';
import { changeDraft, openDraft } from '../../../../parts/form/document-draft.ts';
import { initialValues, rowsOf, type Values } from '../../../../parts/form/fields.ts';
import { contractFields } from './fields.ts';
import { contractText, toExactModel, toFile } from './model.ts';

const context = {
  t: String,
  s: String,
  c: String,
  kindName: String,
  recipients: [],
  nameOf: String,
  locale: 'en',
  timeZone: 'UTC',
  hours: [{ value: '{"kind":"24x7"}', label: '24×7' }],
  modules: [],
  sites: [],
  clocks: [],
} as const;
const exampleFile = new URL(
  '../../../../../../../../packages/cli/examples/annual-contract.yaml',
  import.meta.url,
);
const parsed = parseFile(readFileSync(exampleFile, 'utf8'), false);
const checked = 'value' in parsed ? checkContract(parsed.value) : parsed;
if ('errors' in checked) throw new Error(JSON.stringify(checked.errors));
const stored = checked.contract;

const form = { fieldsOf: (file) => contractFields(context, file, false), toModel: toExactModel, toFile };

/** Opens the form on the contract, applies the changes, and returns what the service would store. */
const amend = (contract: ContractDraft, change: (values: Values) => Values = () => ({})) => {
  const draft = openDraft(form, contractText(writableFile(contract)));
  if ('error' in draft) throw draft.error;
  return checkContract(readYaml(changeDraft(form, draft, change(draft.values)).text));
};

test('a form that is saved untouched gives the same contract', () => {
  const { services: _s, credits: _c, annualFee: _a, feeAdjustment: _f, phases: _p, ...bare } = stored;
  const inYen = { ...stored, annualFee: { currency: 'JPY', amount: 1_234_567 } };
  for (const contract of [stored, bare, inYen]) expect(amend(contract)).toEqual({ contract });
});

test('a new target and fee keep the escalation steps and every other clause', () => {
  const outcome = amend(stored, (values) => {
    const [first, ...others] = rowsOf(values['levels.P1.clocks'] ?? '');
    const changed = { ...first, 'target.amount': '1.5', 'target.unit': 'hours' };
    return { 'levels.P1.clocks': JSON.stringify([changed, ...others]), 'annualFee.amount': '1234.57' };
  });
  const [first, ...others] = stored.levels.P1.clocks;
  const P1 = { ...stored.levels.P1, clocks: [{ ...first, target: { ms: 5_400_000 } }, ...others] };
  expect(outcome).toEqual({
    contract: {
      ...stored,
      annualFee: { currency: 'CNY', amount: 123_457 },
      levels: { ...stored.levels, P1 },
    },
  });
});

test('a removed service is excluded, and the contract can be amended again', () => {
  const outcome = amend(stored, ({ services = '' }) => ({
    services: JSON.stringify(rowsOf(services).filter(({ key }) => key !== 'training')),
  }));
  if ('errors' in outcome) throw new Error(JSON.stringify(outcome.errors));
  expect(outcome.contract.services?.training.included).toBe(false);
  expect(amend(outcome.contract)).toEqual(outcome);
});

const rows = (...all: object[]): string => JSON.stringify(all);

test('the schedule, escalation, notice and fee formula are edited, and their diff reads in Chinese', () => {
  const outcome = amend(stored, (values) => ({
    'availability.target': '99.5',
    'obligations.schedule.drill.every': 'half-year',
    'changeNotice.feature.amount': '5',
    'levels.P1.clocks': rows({
      ...rowsOf(values['levels.P1.clocks'])[0],
      steps: rows({ 'at.when': 'before', 'at.ms': '10', 'at.time': 'open', 'to': 'lead\nperson:li-wei' }),
    }),
    'feeAdjustment.terms': rows({
      metric: 'resolution-time',
      timeBands: rows({ milliPct: '0.5' }, { fromMs: '8', milliPct: '-1' }),
    }),
  }));
  if ('errors' in outcome) throw new Error(JSON.stringify(outcome.errors));
  expect(outcome.contract).toMatchObject({
    obligations: { schedule: { drill: { every: 'half-year' } } },
    changeNotice: { ...stored.changeNotice, feature: { workingDays: 5 } },
    levels: {
      P1: { clocks: [{ steps: [{ at: { beforeMs: 600_000 }, to: ['lead', { person: 'li-wei' }] }] }] },
    },
    feeAdjustment: {
      terms: [{ id: 'term-1', bands: [{ milliPct: 500 }, { fromMs: 28_800_000, milliPct: -1_000 }] }],
    },
    phases: stored.phases,
  });
  const chinese = { c: contractTermsMessages('zh-CN'), locale: 'zh-CN', recipientName: String } as const;
  expect(
    diffContracts(stored, outcome.contract).map((one) => clauseText(chinese, one.path, String(one.new))),
  ).toEqual(expect.arrayContaining(['每月 99.5%', '到期前 10m：lead / person:li-wei']));
});

test('a row that has only just been added can be written', () => {
  const lists = contractFields(context, stored, false).filter(({ kind }) => kind === 'rows');
  for (const { name, columns } of lists)
    expect(() => amend(stored, () => ({ [name]: rows(initialValues(columns)) })), name).not.toThrow();
});

test('the form does not open on a notation that it would misread', () => {
  expect(openDraft(form, readFileSync(exampleFile, 'utf8'))).toHaveProperty('error');
});

test('the form keeps any contract as it is', () => {
  for (const contract of someFiles(8).map(accepted)) expect(amend(contract)).toEqual({ contract });
});

test('the form does not open on a tax rate that it would show as blank', () => {
  expect(() =>
    toExactModel({ ...readYaml(contractText(writableFile(stored))), tax: { percent: 6 } }),
  ).toThrow('percent');
});

test('sites, payment terms, P4, bands, penalties and text clauses are entered, and read in Chinese', () => {
  const { credits: _, ...old } = { ...stored, availability: { target: 99.5, per: 'month' } };
  const outcome = amend(old, () => ({
    'sites': 'river-1',
    'instalments': 'half-year',
    'tax.milliPct': '6',
    'paymentSchedule': rows({ on: '2026-03-01', milliPct: '100' }),
    'levels.P4.clocks': rows({ 'name': 'response', 'target.unit': 'sameDay', 'hours': '{"kind":"24x7"}' }),
    'credits.clauses': rows(
      {
        'id': 'up',
        'on.clocks': 'availability',
        'basis': 'none',
        'bands': rows({ 'below': '99', 'basis': 'share', 'amount.milliPct': '10', 'amount.period': 'month' }),
      },
      { 'id': 'late', 'basis': 'none', 'perOverrun.unit': 'day', 'perOverrun.amount.fixed': '500' },
    ),
    'credits.caps.yearPercent': '5',
    'otherClauses': rows({
      'title': '巡检/name',
      'text': '24h',
      'reminder.on': '2026-01-05',
      'reminder.every': 'week',
    }),
  }));
  if ('errors' in outcome) throw new Error(JSON.stringify(outcome.errors));
  const names = { locale: 'zh-CN', currency: 'CNY', nameOf: () => '一厂' };
  expect(
    diffRows(diffContracts(old, outcome.contract), names).map(([clause, , next]) => `${clause}: ${next}`),
  ).toMatchInlineSnapshot(`
    [
      "级别 › P4 › 首次响应 › 类型: 对客户的 SLA",
      "级别 › P4 › 首次响应 › 时限: 当日内",
      "级别 › P4 › 首次响应 › 计时时段: 全天候",
      "级别 › P4 › 首次响应 › 逐级上报: 无",
      "服务站点: 一厂",
      "付款周期: 每半年",
      "付款计划 › 2026-03-01: 100 %",
      "价外税: 6 %",
      "服务抵扣 › 条款“up” › SLA 指标: 可用率",
      "服务抵扣 › 条款“up” › 档位: 可用率低于 99%：当月服务费的 10%",
      "服务抵扣 › 条款“late” › 每多延误: 每延误一日（不足按一日计）抵扣 ¥500.00",
      "服务抵扣 › 上限 › 年度封顶（占年服务费 %）: 5",
      "其他条款 › “巡检/name” › 条款内容: 24h",
      "其他条款 › “巡检/name” › 提醒: 2026-01-05",
      "其他条款 › “巡检/name” › 提醒 › 频率: 每周",
    ]
  `);
});
