/** An owner becomes a signer by acknowledging a notice, in place of a training that the vendor records. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/customers/register/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import type { Locale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';

/** Raise it when the notice's meaning changes. */
const version = 'notice-1';

/** Once granted, the role ends with its grant, and the owner could then no longer confirm either. */
const validMs = 3_653 * dayMs;

export const noticeLines = (locale: Locale): string[] => confirmationMessages(locale)('notice').split('\n');

export const acknowledgeNotice = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  cause: { tenant: string; requestId: string },
  { id: person, customer, locale }: Person,
): Promise<void> => {
  const { training, notifiedRoles } = store.identity;
  const [vendor, at] = [vendorOf(cause), now()];
  const expiresAt = at + validMs;
  await training.add(
    { ...vendor, actor: { id: person, kind: 'customer', role: 'customer' } },
    {
      id: `${version}-${person}`,
      person,
      course: 'signing',
      version,
      date: at,
      expiresAt,
      recorded: { by: person, at },
      confirmedAt: at,
    },
  );
  const reason = confirmationMessages(locale)('notice.acknowledged');
  await notifiedRoles.grant(vendor, {
    person,
    role: 'customer-owner',
    customer,
    from: at,
    expiresAt,
    reason,
  });
};
