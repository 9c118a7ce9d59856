/** Finds the seats of an approval that nobody can fill. */
import { isCustomerRole, type Role } from '../../scope/rules.ts';
import { isClosed, personsOf, reviewOf, waitsFor } from './quorum/rules.ts';
import { leftEmpty } from './quorum/seating.ts';
import type { ApprovalPolicy, ApprovalRecord, Seat } from './rules.ts';

/** A person with an active role. `customer` is set for customer roles. */
export type RoleHolder = { person: string; role: Role; customer?: string };

export type Candidates = {
  holders: readonly RoleHolder[];
  /** Absent or empty if the approval concerns no single customer. */
  customer?: string | undefined;
  /** The author, and anybody else who may not sign. */
  excluded: readonly (string | undefined)[];
};

export type Quorum = Pick<ApprovalPolicy, 'seats' | 'need'>;

/** One signature, and who may give it. */
export type Place = { role: Role; people: string[]; required: boolean };

export const eligible = (roles: readonly Role[], { holders, customer, excluded }: Candidates): string[] =>
  holders
    .filter(({ role, person }) => roles.includes(role) && !excluded.includes(person))
    .filter((one) => !isCustomerRole(one.role) || (customer !== undefined && one.customer === customer))
    .map(({ person }) => person);

export const placesOf = (seats: readonly Seat[], candidates: Candidates): Place[] =>
  seats.flatMap(({ role, count, required = false }) =>
    Array.from({ length: count }, () => ({ role, required, people: eligible([role], candidates) })),
  );

export const seatsOf = (places: readonly Place[]): Seat[] =>
  [...new Set(places.map(({ role }) => role))].map((role) => {
    const same = places.filter((place) => place.role === role);
    return { role, count: same.length, ...(same.some(({ required }) => required) && { required: true }) };
  });

/** How many signatures the quorum can do without. */
export const spareOf = ({ seats, need }: Quorum): number =>
  need === undefined ? 0 : seats.reduce((sum, { count }) => sum + count, 0) - need;

/** Returns the unfillable places if they prevent a quorum. */
export const lacking = <P extends Omit<Place, 'role'>>(places: readonly P[], spare: number): P[] => {
  const empty = leftEmpty(places.toSorted((a, b) => Number(b.required) - Number(a.required)));
  return empty.length > spare || empty.some(({ required }) => required) ? empty : [];
};

/** Empty if a quorum can be reached. A person with two roles still signs only once. */
export const unfillableSeats = (quorum: Quorum, candidates: Candidates): Seat[] =>
  seatsOf(lacking(placesOf(quorum.seats, candidates), spareOf(quorum)));

/** The same for an open approval, given its signatures and delegations. Includes the review of an emergency. */
export const blockingSeats = (
  record: ApprovalRecord,
  holders: readonly RoleHolder[],
  now: number,
): Seat[] => {
  const { policy, customer, author, signatures, delegations } = record;
  if (isClosed(record)) return [];
  const [reviewer] = policy.breakGlass?.reviewers ?? [];
  const retrospective = reviewOf(record);
  if (reviewer && retrospective && !retrospective.review) {
    const own = holders.filter((one) => (one.customer ?? customer) === customer);
    return own.some(({ person, role }) => waitsFor(record, person, [role], now))
      ? []
      : [{ role: reviewer, count: 1 }];
  }
  if (record.state !== 'pending') return [];
  const signed = signatures.filter((one) => one.void === undefined).flatMap(personsOf);
  const excluded = [author.id, ...(policy.barred ?? []), ...signed];
  // A delegate gives the signature of the person who delegated it, even after that person has left.
  const delegated = delegations
    .filter(
      ({ to, until }) =>
        now < until && !excluded.includes(to.id) && holders.some(({ person }) => person === to.id),
    )
    .map(({ from, role }) => ({ person: from.id, role, customer }));
  const places = placesOf(record.missing, { holders: [...holders, ...delegated], customer, excluded });
  return seatsOf(lacking(places, spareOf(policy)));
};
