import { expect, test } from 'vitest';
import { aBarePlan } from '../testing/a-bare-plan.ts';
import { coversTrialLoad } from './trial-load.ts';

const entry = (from, to, more = {}) => ({ name: to, from, to, columns: [], ...more });
const approved = aBarePlan({
  version: 3,
  loadOnly: true,
  notInService: true,
  source: { kind: 'files', connection: 'upload:first' },
  tables: [entry('物料', 'item'), entry('库存', 'stock')],
});

test.each([
  ['other files', { source: { kind: 'files', connection: 'upload:second' } }],
  ['another mapping into fewer tables', { tables: [entry('存货', 'item', { where: 'true' })] }],
  ['the built-in staging server', { staging: { connection: 'built-in' } }],
])('the approval covers %s', (_, change) => {
  expect(coversTrialLoad(approved, { ...approved, ...change })).toBe(true);
});

test.each([
  ['a further table', { tables: [entry('客户', 'party')] }],
  ['a split into a further table', { tables: [entry('物料', 'item', { splits: [{ into: 'lot' }] })] }],
  ['another target', { target: { ...approved.target, schema: 'live' } }],
  ['a database as the source', { source: { kind: 'mysql', connection: 'secret:OLD' } }],
  ['another staging server', { staging: { connection: 'secret:ELSEWHERE' } }],
  ['other signers', { approvals: { load: 'engineer' } }],
  ['statements of its own', { createTarget: { beforeLoad: 'DROP TABLE party' } }],
  ['a cutover', { loadOnly: false }],
  ['a target in service', { notInService: false }],
])('it does not cover %s', (_, change) => {
  expect(coversTrialLoad(approved, { ...approved, ...change })).toBe(false);
});

test('an approval that did not say so covers no other load', () => {
  expect(coversTrialLoad({ ...approved, notInService: undefined }, approved)).toBe(false);
});
