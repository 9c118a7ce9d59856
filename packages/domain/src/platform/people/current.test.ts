import { expect, test } from 'vitest';
import { asCurrentPerson } from './current.ts';

const held = (role) => ({ role, from: 0, expiresAt: 11 });
const expired = (role) => ({ role, from: 0, expiresAt: 10 });

test.each([
  [[], ['lead', 'manager']],
  [[expired('lead')], []],
  [
    [expired('lead'), held('qa')],
    ['manager', 'qa'],
  ],
  [[{ role: 'lead', from: 11, expiresAt: 20 }], []],
  [[held('agent')], ['manager', 'agent']],
  [[held('administrator')], ['lead', 'manager', 'administrator']],
])('a listed lead with the grants %j holds %j', (grants, roles) => {
  expect(asCurrentPerson({ roles: ['组长', 'manager'] }, grants, 10).roles).toEqual(roles);
});
