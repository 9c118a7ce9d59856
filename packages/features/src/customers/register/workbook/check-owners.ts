/** Warns of new and corrected owner addresses with which the owner cannot sign yet. */
import type { Person } from '@perennial/domain/customers/register/schema';
import { msg } from '@perennial/messages/message';
import type { Planning } from './planning.ts';

const emailOf = (person: Person | undefined): string | undefined => person?.contacts.email?.toLowerCase();

/** Runs after all customers are planned, because a later row may take or free an address. */
export const checkOwners = async ({
  store,
  scope,
  note,
  changes,
  people,
  owners,
}: Planning): Promise<void> => {
  const logins = await store.identity.logins.list(scope);
  const invitations = await store.identity.links.invitations(scope);
  const { confirmByMail } = await store.identity.vendors.settings(scope.tenant);
  const before = new Map([...people.values()].flat().map((one) => [one.id, one]));
  const after = new Map(before);
  for (const { row } of changes.people) after.set(row.id, row);
  const byEmail = Map.groupBy(
    [...after.values()].filter((one) => !one.deactivatedAt),
    emailOf,
  );

  for (const { owner, customer, cell } of owners) {
    const { id, name } = owner;
    const [old, email] = [emailOf(before.get(id)), emailOf(owner)];
    const accounts = logins.filter(({ person }) => person === id);
    if (email === undefined || accounts.some((one) => one.email === email)) continue;
    if (accounts[0]) {
      if (old !== email)
        note(cell, msg('workbook.accountStays', { name, email: accounts[0].email }), 'owner');
      continue;
    }
    const invitedAt = invitations.filter(({ person }) => person === id).map((one) => one.email);
    if (old && old !== email && invitedAt.includes(old))
      note(cell, msg('workbook.invitationCancelled', { email: old }), 'owner');
    if (invitedAt.includes(email)) continue;
    if (byEmail.get(email)?.some((one) => one.id !== id) || logins.some((one) => one.email === email))
      note(cell, msg('workbook.sharedEmail', { email }), 'owner');
    else if (old !== email && !customer.notificationsHeld && !confirmByMail)
      note(cell, msg('workbook.inviteOwner', { name, email, customer: customer.id }), 'owner');
  }
};
