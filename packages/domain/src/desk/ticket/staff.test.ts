import { expect, test } from 'vitest';
import { asTicketStaff } from './staff.ts';

const grant = (role, over = {}) => ({ role, from: 0, expiresAt: 20, ...over });
const revoked = grant('agent', { revokedAt: 5 });

test.each([
  ['an agent', {}, [grant('agent')], true],
  ['somebody who has only API keys', {}, [], true],
  ['a new vendor’s administrator', { roles: ['lead'] }, [grant('administrator')], true],
  ['an agent who became an engineer', {}, [revoked, grant('engineer')], true],
  ['an agent who became QA', { roles: ['agent'] }, [revoked, grant('qa')], false],
  ['an auditor', {}, [grant('auditor')], false],
  ['a revoked agent', {}, [revoked], undefined],
  ['an expired agent', { roles: ['agent'] }, [grant('agent', { expiresAt: 10 })], undefined],
  ['a future agent', {}, [grant('agent', { from: 11 })], undefined],
  ['a deactivated person', { deactivatedAt: '2026-01-01' }, [], undefined],
  ['a customer’s person', { customer: 'acme' }, [], undefined],
])('whether %s can work on tickets', (_, person, grants, canWork) => {
  expect(asTicketStaff({ roles: [], ...person }, grants, 10)?.canWork).toBe(canWork);
});
