/** Whether a quorum is reached, what a signature is refused for, and whom an approval waits for. */

import type { Role } from '../../../scope/rules.ts';
import type { ApprovalRecord, ApprovalSubject, Refusal, Retrospective, Seat, Signed } from '../rules.ts';

/** Signatures that count for the quorum. */
export const counted = ({ signatures }: Pick<ApprovalRecord, 'signatures'>): Signed[] =>
  signatures.filter((s) => s.void === undefined && s.purpose === 'approve' && s.verdict === 'approve');

/** Everybody a signature speaks for. */
export const personsOf = ({ by, onBehalfOf }: Pick<Signed, 'by' | 'onBehalfOf'>): string[] => [
  by.id,
  ...(onBehalfOf === undefined ? [] : [onBehalfOf.id]),
];

export const missingOf = ({ policy, signatures }: Pick<ApprovalRecord, 'policy' | 'signatures'>): Seat[] =>
  policy.seats.flatMap((seat) => {
    const filled = counted({ signatures }).filter((s) => s.role === seat.role).length;
    return filled >= seat.count ? [] : [{ ...seat, count: seat.count - filled }];
  });

export const quorumReached = (record: Pick<ApprovalRecord, 'policy' | 'signatures'>): boolean => {
  const { seats, need } = record.policy;
  const empty = missingOf(record);
  if (empty.some((seat) => seat.required)) return false;
  const count = (of: readonly Seat[]): number => of.reduce((sum, seat) => sum + seat.count, 0);
  return count(seats) - count(empty) >= (need ?? count(seats));
};

/** Persons who must not carry out what is approved: whoever signed, and the author where the policy parts the two. */
export const mayNotExecute = ({
  signatures,
  author,
  policy,
}: Pick<ApprovalRecord, 'signatures' | 'author' | 'policy'>): string[] => [
  ...signatures.filter((s) => s.void === undefined).flatMap(personsOf),
  ...(policy.executorMayBeAuthor ? [] : [author.id]),
];

/** The review of an emergency, whoever let it begin. */
export const reviewOf = ({
  breakGlass,
  retrospective,
}: Pick<ApprovalRecord, 'breakGlass' | 'retrospective'>): Retrospective | undefined =>
  breakGlass ?? retrospective;

export const reviewStates = ['pending', 'overdue', 'approved', 'rejected'] as const;
export type ReviewState = (typeof reviewStates)[number];

/** Undefined unless it was approved as an emergency. */
export const reviewStateOf = (record: Parameters<typeof reviewOf>[0]): ReviewState | undefined => {
  const due = reviewOf(record);
  if (!due) return undefined;
  if (due.review) return due.review.verdict === 'reject' ? 'rejected' : 'approved';
  return due.overdueAt === undefined ? 'pending' : 'overdue';
};

export const awaitsReview = (record: ApprovalRecord): boolean => {
  const due = reviewOf(record);
  return due !== undefined && !due.review;
};

/** Whether nothing can happen to it any more. */
export const isClosed = (record: ApprovalRecord): boolean => {
  const { state, policy } = record;
  if (awaitsReview(record)) return false;
  if (state === 'rejected' || state === 'expired') return true;
  return state === 'executing' || (state === 'approved' && policy.validForMs === undefined);
};

const hasActed = (record: ApprovalRecord, persons: string[]): boolean =>
  record.signatures
    .filter((s) => s.void === undefined)
    .some((s) => personsOf(s).some((id) => persons.includes(id)));

/** The delegations to this person that are in force. */
export const delegationsTo = (
  { delegations }: ApprovalRecord,
  person: string,
  at: number,
): ApprovalRecord['delegations'] =>
  delegations.filter(({ to, since, until }) => to.id === person && since <= at && at < until);

const delegated = (record: ApprovalRecord, { by, onBehalfOf, role, at }: Signed): boolean =>
  delegationsTo(record, by.id, at).some((d) => d.from.id === onBehalfOf?.id && d.role === role);

const ofQuorum = (record: ApprovalRecord, signed: Signed): Refusal | undefined => {
  const { policy, state, author } = record;
  if (!policy.seats.some((seat) => seat.role === signed.role)) return 'role.notAsked';
  if (personsOf(signed).includes(author.id)) return 'person.author';
  if (personsOf(signed).some((id) => policy.barred?.includes(id))) return 'person.barred';
  if (signed.onBehalfOf && !delegated(record, signed)) return 'delegation.none';
  if (hasActed(record, personsOf(signed))) return 'person.alreadySigned';
  if (signed.verdict === 'reject') return signed.reason ? undefined : 'reason.missing';
  if (state === 'approved') return 'state.alreadyApproved';
  return missingOf(record).some((seat) => seat.role === signed.role) ? undefined : 'role.seatTaken';
};

const ofEmergency = (record: ApprovalRecord, signed: Signed): Refusal | undefined => {
  const { policy, state, author } = record;
  if (!policy.breakGlass) return 'breakGlass.notAllowed';
  if (state === 'approved') return 'state.alreadyApproved';
  if (!policy.breakGlass.roles.includes(signed.role)) return 'role.notAsked';
  if (signed.onBehalfOf) return 'delegation.notAllowed';
  if (signed.by.id === author.id) return 'person.author';
  return signed.reason ? undefined : 'reason.missing';
};

const ofReview = (record: ApprovalRecord, signed: Signed): Refusal | undefined => {
  const { policy, breakGlass, executor, author } = record;
  if (!awaitsReview(record) || !policy.breakGlass) return 'review.none';
  if (!policy.breakGlass.reviewers.includes(signed.role)) return 'role.notAsked';
  if (signed.onBehalfOf) return 'delegation.notAllowed';
  if (signed.by.id === breakGlass?.by.id) return 'person.brokeGlass';
  if (!breakGlass && hasActed(record, [signed.by.id])) return 'person.alreadySigned';
  if (signed.by.id === author.id) return 'person.author';
  if (signed.by.id === executor?.id) return 'person.executor';
  return signed.verdict === 'reject' && !signed.reason ? 'reason.missing' : undefined;
};

/**
 * A customer's owner can confirm an agreement about money or service with a mailed code. Everything else, such as a
 * change to a production system or a regulated record, needs a signature.
 */
const commercialSubjects: readonly ApprovalSubject[] = [
  'amendment',
  'annualreview',
  'concession',
  // Work beyond an allowance, and a corrected quarterly report.
  'contract',
  'customization',
  'renewal',
  'statement',
];

export const isCommercial = ({ subject, policy }: Pick<ApprovalRecord, 'subject' | 'policy'>): boolean =>
  commercialSubjects.includes(subject.type) && policy.seats.some(({ role }) => role === 'customer-owner');

export const isConfirmable = (record: Pick<ApprovalRecord, 'subject' | 'policy'>): boolean =>
  record.policy.confirmable === true && isCommercial(record);

/** A mailed code fills only the owner's own seat of a confirmable approval. */
const isStrongEnough = (
  record: ApprovalRecord,
  { authentication, role, purpose, onBehalfOf }: Signed,
): boolean =>
  authentication !== 'mailed-code' ||
  (isConfirmable(record) && role === 'customer-owner' && purpose === 'approve' && !onBehalfOf);

/** Whether an approval takes a signature that is proven to be genuine. */
export const refusalOfSignature = (record: ApprovalRecord, signed: Signed): Refusal | undefined => {
  if (record.signatures.some((s) => s.id === signed.id)) return 'signature.duplicate';
  if (isClosed(record)) return 'state.closed';
  if (!isStrongEnough(record, signed)) return 'signature.required';
  if (signed.purpose === 'review') return ofReview(record, signed);
  if (record.state === 'executing') return 'state.executing';
  if (record.state === 'rejected' || record.state === 'expired') return 'state.closed';
  return signed.purpose === 'approve' ? ofQuorum(record, signed) : ofEmergency(record, signed);
};

/** Whether this person could sign now, in a role of their own or by delegation. */
export const waitsFor = (
  record: ApprovalRecord,
  person: string,
  held: readonly Role[],
  at: number,
): boolean => {
  const { state, policy, breakGlass, author, executor, missing } = record;
  if (author.id === person || policy.barred?.includes(person)) return false;
  if (awaitsReview(record))
    return (
      (breakGlass ? breakGlass.by.id !== person : !hasActed(record, [person])) &&
      executor?.id !== person &&
      policy.breakGlass?.reviewers.some((role) => held.includes(role)) === true
    );
  if (state !== 'pending' || hasActed(record, [person])) return false;
  return missing.some(
    ({ role }) =>
      held.includes(role) ||
      delegationsTo(record, person, at).some((d) => d.role === role && !hasActed(record, [d.from.id])),
  );
};
