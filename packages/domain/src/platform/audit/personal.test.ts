import { expect, test } from 'vitest';
import { commitmentOf, commitmentsIn, isCommitment, personalValuesError, shownValues } from './personal.ts';

const of = (value: string) => ({ commit: commitmentOf('5a17', value), salt: '5a17', value });
const [name, old, why] = [of('Wang Fang'), of('Li Wei'), of('she married')];
const event = {
  reason: { commit: why.commit },
  changes: [
    { path: '/name', old: { commit: old.commit }, new: { commit: name.commit } },
    { path: '/contacts', old: null, new: [{ kind: 'email', of: { commit: name.commit } }, 'plain', 3] },
  ],
};

test('a commitment is the hash of salt and value in canonical JSON', () => {
  expect(name.commit).toBe('sha256:c179e2494b70b4562642f52cc6f919e0330f0748e775e67d55766d80ccfc022f');
  expect(commitmentOf('5a18', 'Wang Fang')).not.toBe(name.commit);
  expect(commitmentOf('5a1', '7')).not.toBe(commitmentOf('5a17', ''));
});

test('finds commitments at any depth', () => {
  expect(commitmentsIn(event)).toEqual(new Set([name.commit, old.commit, why.commit]));
});

test.each([
  ['a word', 'x'],
  ['more than a commitment', { commit: name.commit, note: 'x' }],
  ['a field that is only called so', { commit: 'deadbeef' }],
  ['a list', [name.commit]],
])('%s is none', (_, value) => {
  expect(isCommitment(value)).toBe(false);
});

test('matching values verify, even if others were erased', () => {
  expect(personalValuesError(event, [name, old, why])).toBeUndefined();
  expect(personalValuesError(event, [old])).toBeUndefined();
  expect(personalValuesError(event, [])).toBeUndefined();
});

test('a changed value, a changed salt and a value of another event are named', () => {
  const changed = 'a value beside it is not the one it commits to';
  expect(personalValuesError(event, [name, { ...old, value: 'Li Lei' }])).toBe(changed);
  expect(personalValuesError(event, [{ ...old, salt: '00' }])).toBe(changed);
  expect(personalValuesError(event, [of('Zhao')])).toBe('a value lies beside it that it does not commit to');
});

test("a customer reads the reason of a site's rollback, but not of its postponement", () => {
  const shown = (action, customer) =>
    shownValues({ ...event, stream: 'site-upgrade/U-1', action }, [name, why], customer);
  expect(shown('site-upgrade.rollback-called', 'acme')).toEqual([why]);
  expect(shown('site-upgrade.postponed', 'acme')).toEqual([]);
  expect(shown('site-upgrade.postponed', undefined)).toEqual([name, why]);
});

test('a customer reads their own reason on a ticket until it is refiled', () => {
  const own = { ...event, stream: 'ticket/T-1', actor: { id: 'wang', kind: 'customer' } };
  expect(shownValues(own, [why], 'acme', new Set(['T-2']))).toEqual([why]);
  expect(shownValues(own, [why], 'acme', new Set(['T-1']))).toEqual([]);
});

test("a customer reads the reasons on a ticket's approval until the ticket is refiled", () => {
  const objection = { ...event, stream: 'approval/T-1.fix.1' };
  expect(shownValues(objection, [why], 'acme', new Set(['T-2']))).toEqual([why]);
  expect(shownValues(objection, [why], 'acme', new Set(['T-1']))).toEqual([]);
});
