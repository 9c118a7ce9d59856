import { linkToken } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { LinkSigner, OptionalSigner } from '../../../platform/personal-link/signer.ts';

/** The link that opens one ticket for one address, without an account. */
export const ticketLinkOf = (
  { master, consoleUrl, now }: LinkSigner,
  { tenant, no }: Pick<TicketRecord, 'tenant' | 'no'>,
  address: string,
): string => {
  const token = linkToken(ringOf(master).active, { kind: 'ticket', tenant, id: no, address }, now());
  return `${consoleUrl}/hooks/ticket/${tenant}/${token}`;
};

/** A chat message links to the console. If it is mailed instead, a customer gets the link that needs no account. */
export const withTicketLink = (
  { master, consoleUrl, now }: OptionalSigner,
  { tenant, ticket: no, audience, channel, address, tried }: Delivery,
  text: string,
): string => {
  if (!master || !tried || channel !== 'email' || audience === 'person' || !customerAudiences.has(audience))
    return text;
  const page = new RegExp(`${escapeRegExp(`${consoleUrl}/tickets/${no}`)}\\b`, 'g');
  return text.replace(page, () => ticketLinkOf({ master, consoleUrl, now }, { tenant, no }, address));
};
