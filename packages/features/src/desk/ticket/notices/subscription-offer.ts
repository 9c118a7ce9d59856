import { subscriptionToken } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type ContactRows, knownContacts, sameAddress } from '@perennial/domain/platform/notice/subscribers';
import { mailMessages } from '@perennial/messages/mail';
import { type MasterKey, ringOf } from '@perennial/store/platform/master-key/ring';
import type { Recipient } from '@perennial/store/platform/notification/notify';

/** The last lines of a mail. An address that is only in CC may not read other tickets, and gets none. */
export const subscriptionOffer = (
  { master, consoleUrl }: { master?: MasterKey; consoleUrl: string },
  { tenant, no }: TicketRecord,
  rows: ContactRows | undefined,
  { locale, contacts: { email } }: Recipient,
): string => {
  if (!master || !email || !rows || !knownContacts(rows).some((one) => sameAddress(one.email, email)))
    return '';
  const token = subscriptionToken(ringOf(master).active, tenant, no, email);
  return `\n${mailMessages(locale)('subscription.offer')}\n${consoleUrl}/hooks/subscription/${tenant}/${token}\n`;
};
