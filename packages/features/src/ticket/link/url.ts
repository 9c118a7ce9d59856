import { linkToken } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { type MasterKey, ringOf } from '@perennial/store/master-key/ring';

/** The link that opens one ticket for one address, without an account. */
export const ticketLinkOf = (
  { master, consoleUrl, now }: { master: MasterKey; consoleUrl: string; now: () => number },
  { tenant, no }: TicketRecord,
  address: string,
): string => {
  const token = linkToken(ringOf(master).active, { kind: 'ticket', tenant, id: no, address }, now());
  return `${consoleUrl}/hooks/ticket/${tenant}/${token}`;
};
