/** The capacities in which a user can sign an approval now: own role, delegate, emergency approver or reviewer. */

import type { Purpose } from '@perennial/domain/platform/signature/rules';
import type { Role } from '@perennial/domain/scope/rules';
import type { Approval } from './queries.ts';

export type Way = { purpose: Purpose; role?: Role; onBehalfOf?: { id: string; name: string } };

type Reader = { id: string; roles: readonly Role[] };

const holdsOne = ({ roles }: Reader, wanted: readonly Role[] = []): boolean =>
  roles.some((role) => wanted.includes(role));

/** `now` is in epoch ms. The service checks again; this only hides options that it would reject. */
export const waysFor = (approval: Approval, me: Reader, now: number): Way[] => {
  const { waitsForMe, missing, delegations, breakGlass, retrospective, signatures, policy, state, author } =
    approval;
  const isMissing = (role: Role): boolean => missing.some((seat) => seat.role === role);
  // Once execution has begun, only the review is pending, even if signatures are missing.
  const own: Way[] =
    state === 'pending' && waitsForMe && me.roles.some(isMissing) ? [{ purpose: 'approve' }] : [];
  const forOthers = delegations
    .filter(({ to, role, since, until }) => {
      const inForce = Date.parse(since) <= now && now < Date.parse(until);
      return waitsForMe && to.id === me.id && inForce && isMissing(role);
    })
    .map(({ from, role }): Way => ({ purpose: 'approve', role, onBehalfOf: from }));
  const emergency: Way[] =
    state === 'pending' && author.id !== me.id && holdsOne(me, policy.breakGlass?.roles)
      ? [{ purpose: 'break-glass' }]
      : [];
  const due = breakGlass ?? retrospective;
  const hadPart = breakGlass
    ? breakGlass.by.id === me.id
    : signatures.some(({ by, onBehalfOf, void: gone }) => !gone && [by.id, onBehalfOf?.id].includes(me.id));
  const review: Way[] =
    due &&
    !due.review &&
    !hadPart &&
    author.id !== me.id &&
    approval.executor?.id !== me.id &&
    holdsOne(me, policy.breakGlass?.reviewers)
      ? [{ purpose: 'review' }]
      : [];
  return [...own, ...forOthers, ...review, ...emergency];
};

export const whyNots = ['closed', 'signedAndClosed', 'author', 'signed', 'role'] as const;
export type WhyNot = (typeof whyNots)[number];

/** Why the user cannot sign. */
export const whyNot = ({ closed, author, signatures }: Approval, { id }: Reader): WhyNot => {
  const hasSigned = signatures.some(({ by, void: gone }) => by.id === id && gone === undefined);
  if (closed) return hasSigned ? 'signedAndClosed' : 'closed';
  if (author.id === id) return 'author';
  return hasSigned ? 'signed' : 'role';
};
