import { subscriptionToken } from '@perennial/channels/email/trace';
import { type ContactRows, knownContacts } from '@perennial/domain/notice/subscribers';
import { mailMessages } from '@perennial/messages/mail';
import type { Recipient } from '@perennial/store/delivery/notify';
import { type MasterKey, ringOf } from '@perennial/store/master-key/ring';
import type { NoticeRow } from '@perennial/store/ports';

/** Returns the last lines of each recipient's mail. An address that is only in CC may not read other tickets, and gets none. */
export const subscriptionOffers = (
  { master, consoleUrl }: { master?: MasterKey; consoleUrl: string },
  { tenant, record }: NoticeRow,
  rows: ContactRows | undefined,
): ((recipient: Recipient) => string) => {
  const known = new Set(rows && knownContacts(rows).map(({ email }) => email?.toLowerCase()));
  return ({ locale, contacts: { email } }) => {
    if (!master || !email || !known.has(email.toLowerCase())) return '';
    const token = subscriptionToken(ringOf(master).active, tenant, record.no, email);
    return `\n${mailMessages(locale)('subscription.offer')}\n${consoleUrl}/hooks/subscription/${tenant}/${token}\n`;
  };
};
