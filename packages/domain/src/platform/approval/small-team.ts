/** Adapts approval policies to a vendor of three people. The author still never signs, and the customer's seats stay. */
import { isCustomerRole, type Role } from '../../scope/rules.ts';
import type { ApprovalPolicy, Seat } from './rules.ts';
import { type Candidates, eligible, lacking, placesOf, type Quorum, seatsOf, spareOf } from './signers.ts';

/** QA comes first, because QA does none of the technical work. */
const substitutes: readonly Role[] = ['qa', 'lead', 'engineer', 'project-manager'];

/** The author's two colleagues. */
const maxStaffSeats = 2;

/** Gives each of the vendor's seats that prevents a quorum to a role that somebody else holds, where there is one. */
export const withSubstitutes = (quorum: Quorum, candidates: Candidates): Seat[] => {
  const spare = spareOf(quorum);
  let places = placesOf(quorum.seats, candidates);
  for (const empty of lacking(places, spare).filter(({ role }) => !isCustomerRole(role))) {
    const before = lacking(places, spare).length;
    const options = substitutes.map((role) =>
      places.with(places.indexOf(empty), { ...empty, role, people: eligible([role], candidates) }),
    );
    places = options.find((option) => lacking(option, spare).length < before) ?? places;
  }
  return seatsOf(places);
};

export const smallTeamPolicy = (standard: ApprovalPolicy, candidates: Candidates): ApprovalPolicy => {
  const { seats, validForMs, breakGlass, retrospective } = standard;
  const staffSeats = seats.filter(({ role }) => !isCustomerRole(role)).slice(0, maxStaffSeats);
  if (staffSeats.length === 0) return standard;
  const policy: ApprovalPolicy = {
    ...standard,
    preset: 'small-team',
    seats: seats.filter((seat) => isCustomerRole(seat.role) || staffSeats.includes(seat)),
    ...(validForMs !== undefined && { executorMayBeAuthor: true }),
    // Without a customer's owner, one colleague signs an emergency and the other reviews it.
    ...(retrospective && !candidates.customer && { need: 1 }),
    ...(breakGlass && {
      breakGlass: { ...breakGlass, reviewers: [...new Set([...breakGlass.reviewers, ...substitutes])] },
    }),
  };
  return { ...policy, seats: withSubstitutes(policy, candidates) };
};
