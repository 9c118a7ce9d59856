import { expect, test } from 'vitest';
import { withErpAccounts } from './checks.ts';

const roles = { id: 'shared-accounts', outcome: 'passed', findings: [] };
const mapped = { accounts: 'SELECT login FROM app_user' };
const listing = (...logins) => ({ outcome: 'ok', rows: logins.map((login) => [login]) });

test.each([
  ['are not mapped', {}, listing('erp'), 'inconclusive'],
  ['cannot be read', mapped, { outcome: 'refused', evidence: 'permission denied' }, 'inconclusive'],
  ['are none', mapped, listing(), 'inconclusive'],
  ['are cut off', mapped, { ...listing('li.na'), truncated: true }, 'inconclusive'],
  ['are personal', mapped, listing('li.na', 'sam', '张伟'), 'passed'],
  ['are only admin', mapped, listing('admin'), 'failed'],
  ['have a query of their own', { checks: [{ id: roles.id }] }, listing('erp'), 'passed'],
])("the ERP's accounts %s", (_, settings, accounts, outcome) => {
  expect(withErpAccounts(roles, settings, accounts).outcome).toBe(outcome);
});

test('an account is shared by its name, its holders or its addresses', () => {
  const rows = [
    ['li.na', 'Li Na', '2'],
    ['Admin@acme.example', 'Li Na', null],
    ['仓库01', 'Li Na', null],
    ['line-a', null, '1'],
    ['qc', 'Li Na', '1'],
    ['qc', 'Wang Fang', '1'],
    ['zhao', 'Zhao Lei', '9'],
  ];
  const { findings } = withErpAccounts(roles, mapped, {
    outcome: 'ok',
    columns: ['login', 'person', 'addresses'],
    rows,
  });
  expect(findings.map(({ subject }) => subject)).toEqual([
    'Admin@acme.example',
    '仓库01',
    'line-a',
    'qc',
    'zhao',
  ]);
});
