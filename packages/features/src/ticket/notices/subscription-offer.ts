import { subscriptionToken } from '@perennial/channels/email/trace';
import { type ContactRows, knownContacts, sameAddress } from '@perennial/domain/notice/subscribers';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Recipient } from '@perennial/store/delivery/notify';
import { type MasterKey, ringOf } from '@perennial/store/master-key/ring';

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
