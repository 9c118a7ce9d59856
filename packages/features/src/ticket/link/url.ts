import { linkToken } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { ringOf } from '@perennial/store/master-key/ring';
import type { LinkSigner } from '../../personal-link/signer.ts';

/** The link that opens one ticket for one address, without an account. */
export const ticketLinkOf = (
  { master, consoleUrl, now }: LinkSigner,
  { tenant, no }: TicketRecord,
  address: string,
): string => {
  const token = linkToken(ringOf(master).active, { kind: 'ticket', tenant, id: no, address }, now());
  return `${consoleUrl}/hooks/ticket/${tenant}/${token}`;
};
