/** Gives an imported owner what they need to sign: the training record, the role and an invitation. Safe to repeat. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/customers/register/schema';
import { isPending, isTrained } from '@perennial/domain/platform/people/roles';
import { invitationMs } from '@perennial/domain/platform/people/sign-in';
import type { Scope } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import type { UseCaseDeps } from '../../../deps.ts';

export const invitationOutcomes = [
  'invited',
  'hasAccount',
  'noEmail',
  'emailTaken',
  'notInvited',
  'byMail',
] as const;

type How = { trainedOn: string; reason: string; linkPage: string };

export const inviteOwner = async (
  { store, now }: UseCaseDeps,
  scope: Scope,
  owner: Person,
  { trainedOn, reason, linkPage }: How,
): Promise<(typeof invitationOutcomes)[number]> => {
  const { logins, links, training, grants, notifiedRoles } = store.identity;
  const { id: person, customer, name, locale, timeZone } = owner;
  const email = owner.contacts.email?.toLowerCase();
  if (email === undefined) return 'noEmail';
  const hasAccount = (await logins.ofPerson(scope.tenant, person)).length > 0;
  const invitation = (await links.invitations(scope)).find((one) => one.email === email);
  if (!hasAccount && ((await logins.byEmail(email)) || (invitation && invitation.person !== person)))
    return 'emailTaken';

  const role = 'customer-owner';
  const at = now();
  const expiresAt = at + 365 * dayMs;
  if (!isTrained(await training.list(scope, person), role, at)) {
    const recorded = { by: scope.actor.id, at };
    await training.add(scope, {
      person,
      course: 'signing',
      version: '1',
      date: instantOn(timeZone, trainedOn),
      expiresAt,
      recorded,
    });
  }
  if (!(await grants.ofPerson(scope, person)).some((grant) => grant.role === role && isPending(grant, at)))
    await notifiedRoles.grant(scope, { person, role, customer, from: at, expiresAt, reason });
  if (hasAccount) return 'hasAccount';
  if (!invitation)
    await links.create(
      scope,
      { person, purpose: 'invitation', email, customer, expiresAt: at + invitationMs },
      { reason, mail: { name, locale, timeZone, page: linkPage } },
    );
  return 'invited';
};
