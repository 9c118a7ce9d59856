/** Who is written to about an approval: whose signature is missing, whose work it is, and whom the policy names. */

import { isHiddenFromRoles } from '@perennial/domain/platform/access/fee';
import { awaitsReview, waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalEvent, ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import { roles as allRoles, type Role, type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import { findRecipients } from '@perennial/store/platform/notification/recipients';

export type Registers = { registers: Pick<RegisterRepository, 'people' | 'get'> };

/** `signers`: everybody whose turn it is. */
type Wanted = { signers?: true; roles?: readonly Role[]; persons?: string[] };

const wantedBy = ({ kind, data }: ApprovalEvent, record: ApprovalRecord): Wanted => {
  const { author, policy, signatures, breakGlass } = record;
  switch (kind) {
    case 'requested':
    case 'reminded':
      // The request can be announced again after an emergency approval, whose reviewers get their own mail.
      return awaitsReview(record) ? {} : { signers: true };
    case 'record-changed':
      return { signers: true, persons: signatures.map((s) => s.by.id) };
    case 'delegated':
      return { persons: typeof data.to === 'string' ? [data.to] : [] };
    case 'approved':
    case 'rejected':
      return { persons: [author.id] };
    case 'expired':
      return {
        roles: record.missing.map(({ role }) => role),
        persons: [author.id, ...signatures.map((s) => s.by.id)],
      };
    case 'revoked':
      return { signers: true, persons: [author.id] };
    case 'escalated':
      return {
        roles: policy.deadline?.outcome === 'escalate' ? [policy.deadline.to] : [],
        persons: [author.id],
      };
    case 'glass-broken':
    case 'review-due':
    case 'review-overdue':
      return {
        roles: policy.breakGlass?.reviewers ?? [],
        persons: [author.id, ...(breakGlass ? [breakGlass.by.id] : [])],
      };
    default:
      return {};
  }
};

export const addresseesOf = async (
  { registers }: Registers,
  event: ApprovalEvent,
  record: ApprovalRecord,
): Promise<(Recipient & { isSigner: boolean; ownerName: string | undefined })[]> => {
  const scope: Scope = { tenant: record.tenant, actor: systemActor, requestId: `${record.no}/${event.seq}` };
  const everybody = await findRecipients({ registers }, scope, { of: [null, record.customer ?? null] });
  // A customer's person who has lost every role is still active, but cannot open the approval.
  const people = everybody.filter(({ roles }) => roles.length > 0 && !isHiddenFromRoles(roles, record));
  // A refusal must reach somebody, also if Perennial or an API key asked, or the author has left.
  const hasNoAuthor = !people.some((one) => one.id === record.author.id && isReachable(one));
  const isRefusal = event.kind === 'rejected' || event.kind === 'expired';
  const { signers, roles: named = [], persons = [] } = wantedBy(event, record);
  const roles = isRefusal && hasNoAuthor ? [...named, 'lead'] : named;
  return people
    .filter(({ id }) => id !== event.actor.id)
    .flatMap((person) => {
      const held = allRoles.filter((role) => person.roles.includes(role));
      const isSigner = waitsFor(record, person.id, held, event.at);
      const ownerName = held.includes('customer-owner') ? person.name : undefined;
      const isDelegate = signers && waitsFor(record, person.id, [], event.at);
      if (isDelegate || persons.includes(person.id)) return { ...person, isSigner, ownerName };
      const requiredRoles = held.filter(
        (role) => roles.includes(role) || (signers && waitsFor(record, person.id, [role], event.at)),
      );
      return requiredRoles.length > 0 ? { ...person, isSigner, ownerName, requiredRoles } : [];
    });
};
