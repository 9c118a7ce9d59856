/** Which of the people in a mail's To and Cc get its ticket's mail. */
import type { InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { listLimits } from '@perennial/domain/desk/ticket/rules';
import type { Store } from '../../../store.ts';
import { withoutRemovedCc } from '../../ticket/queries/removed-cc.ts';

const emailAddress = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

const others = (addresses: readonly string[], ...known: (string | undefined)[]): string[] =>
  [...new Set(addresses.map((one) => one.toLowerCase()))].filter(
    (one) => emailAddress.test(one) && !known.some((own) => own?.toLowerCase() === one),
  );

/**
 * The sender's registered address comes first. An unverified mail adds only addresses that its customer is known by:
 * anybody could forge one with their own address in Cc.
 */
export const ccOf = async (
  store: Store,
  { tenant, channel, from, cc = [] }: InboundMessage,
  sender: Sender,
  requester: string | undefined,
): Promise<string[]> => {
  const isTrusted = async (address: string): Promise<boolean> =>
    from.verified ||
    (await store.senders.find(tenant, 'email', address)).senders.some(
      ({ customer }) => customer === sender.customer,
    );
  const trusted = await Promise.all(cc.map(isTrusted));
  const own = channel === 'email' && sender.email ? [sender.email] : [];
  return others([...own, ...cc.filter((_, i) => trusted[i])], requester).slice(0, listLimits.cc);
};

/** How many addresses found no room on the ticket. */
export const ccLeftOut = (
  { cc = [], moreCc = 0 }: InboundMessage,
  { requester, cc: kept = [] }: TicketRecord,
): number => {
  const count = others(cc, requester.email, ...kept).length + moreCc;
  return count > 0 && kept.length + count > listLimits.cc ? count : 0;
};

/** The addresses that the ticket's unverified mails copied, for an agent to add. */
export const offeredCc = async (store: Store, ticket: TicketRecord): Promise<string[]> => {
  const { tenant, no, requester, cc = [] } = ticket;
  const mails = await store.inbound.mailsOf(tenant, no);
  const copied = mails.flatMap((mail) => (mail.sender && !mail.from.verified && mail.cc) || []);
  const offered = await withoutRemovedCc(store, ticket, others(copied, requester.email, ...cc));
  return offered.slice(0, listLimits.cc - cc.length);
};
