import { readFileSync } from 'node:fs';
import { checkContract } from '@perennial/domain/contract/check';
import type { ContractDraft } from '@perennial/domain/contract/rules';
import { writableFile } from '@perennial/domain/contract/writable';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import { expect, test } from 'vitest';
import { bind, type Json } from '../../../parts/form/bind.ts';
import { initialValues, rowsOf, type Values } from '../../../parts/form/fields.ts';
import { contractFields } from './fields.ts';
import { type ContractFile, toFile, toModel } from './model.ts';

const context = {
  t: String,
  s: String,
  nameOf: String,
  locale: 'en',
  timeZone: 'UTC',
  hours: [],
  modules: [],
  clocks: [],
} as const;
const exampleFile = new URL(
  '../../../../../../../packages/cli/examples/annual-contract.yaml',
  import.meta.url,
);
const parsed = parseFile(readFileSync(exampleFile, 'utf8'), false);
const checked = 'value' in parsed ? checkContract(parsed.value) : parsed;
if ('errors' in checked) throw new Error(JSON.stringify(checked.errors));
const stored = checked.contract;

/** Opens the form on the contract, applies the changes, and returns what the service would store. */
const amend = (contract: ContractDraft, change: (values: Values) => Values = () => ({})) => {
  const file: ContractFile = JSON.parse(JSON.stringify(writableFile(contract)));
  const form = bind(contractFields(context, file, false), toModel(file));
  const values = initialValues(form.fields);
  const sent: Json = JSON.parse(JSON.stringify(toFile(form.bodyOf({ ...values, ...change(values) }))));
  return checkContract(sent);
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
