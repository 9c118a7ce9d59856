/** Plays every policy through the rules that accept signatures, which share no code with the search for signers. */
import { expect, test } from 'vitest';
import { pendingApproval } from './pending.ts';
import { lossPolicy, policies } from './policies.ts';
import { mayNotExecute, missingOf, quorumReached, refusalOfSignature } from './quorum/rules.ts';
import { blockingSeats, unfillableSeats } from './signers.ts';
import { smallTeamPolicy } from './small-team.ts';

const owner = { person: 'owner', role: 'customer-owner', customer: 'kangda' };
const teamOf = (second, third) => [
  { person: 'founder', role: 'project-manager' },
  ...second.map((role) => ({ person: 'second', role })),
  ...third.map((role) => ({ person: 'third', role })),
  owner,
];
const recommended = teamOf(['lead'], ['qa']);
const teams = [
  recommended,
  teamOf(['lead'], ['engineer']),
  teamOf(['lead'], ['lead']),
  teamOf(['lead', 'qa'], ['engineer']),
];
const cases = [
  ...[...Object.values(policies), lossPolicy].map((standard) => ({ standard, customer: 'kangda' })),
  ...['fleet', 'major-fleet', 'emergency-change'].map((id) => ({ standard: policies[id], customer: '' })),
];

const requested = (policy, customer, author) => pendingApproval({ policy, customer, author: { id: author } });
const signature = ({ person, role }, purpose = 'approve') => ({
  id: `${person}/${purpose}`,
  by: { id: person },
  role,
  purpose,
  verdict: 'approve',
  at: 0,
});
const signedBy = (record, holder) => {
  const next = { ...record, signatures: [...record.signatures, signature(holder)] };
  return { ...next, missing: missingOf(next) };
};
/** Every way in which these people can reach the quorum. */
const quorums = (record, people) =>
  quorumReached(record)
    ? [record]
    : people
        .filter((one) => !refusalOfSignature(record, signature(one)))
        .flatMap((one) => quorums(signedBy(record, one), people));

test.each(cases)(
  'three staff complete $standard.id for customer $customer, with any author',
  ({ standard, customer }) => {
    for (const holders of teams)
      for (const author of ['founder', 'second', 'third', 'perennial']) {
        const candidates = { holders, customer, excluded: [author] };
        const people = holders.filter((one) => customer !== '' || one !== owner);
        expect(unfillableSeats(standard, candidates).length === 0).toBe(
          quorums(requested(standard, customer, author), people).length > 0,
        );

        const policy = smallTeamPolicy(standard, candidates);
        const ownerSeat = ({ seats }) => seats.find(({ role }) => role === owner.role);
        expect(ownerSeat(policy)).toEqual(ownerSeat(standard));
        const approved = quorums(requested(policy, customer, author), people);
        expect(approved, author).not.toEqual([]);
        for (const record of approved) {
          const signers = record.signatures.map(({ by }) => by.id);
          expect(signers).not.toContain(author);
          if (policy.validForMs) expect(mayNotExecute(record)).toEqual(signers);
          if (!policy.retrospective) continue;
          const begun = {
            ...record,
            state: 'executing',
            executor: { id: author },
            retrospective: { reviewDueAt: 1 },
          };
          expect(people.some((one) => !refusalOfSignature(begun, signature(one, 'review')))).toBe(true);
          expect(blockingSeats(begun, holders, 0)).toEqual([]);
          expect(
            blockingSeats(
              begun,
              holders.filter(({ person }) => signers.includes(person)),
              0,
            ),
          ).not.toEqual([]);
        }
      }
  },
);

test('nobody substitutes for the customer, and one colleague cannot give two signatures', () => {
  const unfillable = (id, holders, customer) => {
    const candidates = { holders, customer, excluded: ['second'] };
    return unfillableSeats(smallTeamPolicy(policies[id], candidates), candidates).map(({ role }) => role);
  };
  expect(unfillable('change', recommended, 'other')).toEqual(['customer-owner']);
  expect(unfillable('major-change', teamOf(['lead'], []), 'kangda')).toHaveLength(1);
});

test('a signer who has left blocks an approval, unless they signed or delegated first', () => {
  const record = requested(policies.change, 'kangda', 'second');
  const remaining = teamOf(['lead'], []);
  const delegated = {
    ...record,
    delegations: [{ from: { id: 'third' }, to: { id: 'founder' }, role: 'qa', since: 0, until: 10 }],
  };
  expect(blockingSeats(signedBy(record, { person: 'third', role: 'qa' }), remaining, 0)).toEqual([]);
  expect(blockingSeats(delegated, remaining, 9)).toEqual([]);
  expect(blockingSeats(delegated, remaining, 10)).toEqual([{ role: 'qa', count: 1 }]);
});
