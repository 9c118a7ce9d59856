/** The marks on outgoing mail by which a reply or a bounce finds its ticket and delivery. */
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';

/** The start of a delivery's Message-ID, and of the id that all mails about one object refer to. */
export const idHash = (key: string): string => createHash('sha256').update(key).digest('hex').slice(0, 40);

export const idHashIn = (messageId: string): string | undefined =>
  /^[\da-f]{40}(?=[.@])/.exec(messageId)?.[0];

/** Whether it is the id of one of our threads, or of a mail that we sent without a reply token. */
export const isOwnMessageId = (messageId: string): boolean => /^[\da-f]{40}@/.test(messageId);

/** All mails with a confirmation code share this thread, by which a bounce or reply that quotes one is recognised. */
export const confirmationThread = 'confirmation';

/** In lower case, because mail servers may change the case of an address. */
const tokenFor = (key: Uint8Array, ticket: string, claims: readonly string[]): string => {
  const mac = createHmac('sha256', key).update(claims.join('\0')).digest('hex');
  return `${ticket.toLowerCase()}.${mac.slice(0, 20)}`;
};

/** What a personal token allows: a message of this visibility, from this address of a member of staff. */
export type StaffGrant = { address: string; visibility: 'public' | 'internal' };

export const replyToken = (key: Uint8Array, tenant: string, ticket: string, staff?: StaffGrant): string =>
  staff
    ? tokenFor(key, ticket, ['staff-token', tenant, ticket, staff.visibility, staff.address.toLowerCase()])
    : tokenFor(key, ticket, ['reply-token', tenant, ticket]);

/** The secret of the link with which a requester confirms an outage. */
export const outageToken = (key: Uint8Array, tenant: string, ticket: string): string =>
  tokenFor(key, ticket, ['outage-link', tenant, ticket]);

/** What looks like a token in an address or a message id. */
export const tokenIn = (text: string): string | undefined =>
  /t-\d{1,12}\.[\da-f]{20}(?=@)/.exec(text.toLowerCase())?.[0];

/** The ticket that a token names, before it is verified. */
export const claimedTicket = (token: string): string => token.split('.')[0]?.toUpperCase() ?? '';

const ticketIfIssued = (token: string, issue: (ticket: string) => string): string | undefined => {
  const ticket = claimedTicket(token);
  const [given, expected] = [Buffer.from(token), Buffer.from(issue(ticket))];
  return given.length === expected.length && timingSafeEqual(given, expected) ? ticket : undefined;
};

/** Undefined unless the token was made for a ticket of this vendor. */
export const ticketOfToken = (
  key: Uint8Array,
  tenant: string,
  token: string,
  staff?: StaffGrant,
): string | undefined => ticketIfIssued(token, (ticket) => replyToken(key, tenant, ticket, staff));

export const ticketOfOutageToken = (key: Uint8Array, tenant: string, token: string): string | undefined =>
  ticketIfIssued(token, (ticket) => outageToken(key, tenant, ticket));

/** The secret of the link with which the owner of an address chooses which tickets are mailed to it. */
export const subscriptionToken = (key: Uint8Array, tenant: string, ticket: string, address: string): string =>
  tokenFor(key, ticket, ['subscription-link', tenant, ticket, address.toLowerCase()]);

export const ticketOfSubscriptionToken = (
  key: Uint8Array,
  tenant: string,
  token: string,
  address: string,
): string | undefined => ticketIfIssued(token, (ticket) => subscriptionToken(key, tenant, ticket, address));

/** What a personal link opens, and for whom. `id` has no dot. */
export type LinkClaims = { kind: string; tenant: string; id: string; address: string };

const dayMs = 86_400_000;

const linkLifetimeDays = 30;

const linkTokenOf = (key: Uint8Array, { kind, tenant, id, address }: LinkClaims, day: string): string =>
  `${tokenFor(key, id, [`${kind}-link`, tenant, id, address.toLowerCase(), day])}.${day}`;

/** The secret of a personal link. It ends with the day of its expiry, and does not contain the address. */
export const linkToken = (key: Uint8Array, claims: LinkClaims, now: number): string =>
  linkTokenOf(key, claims, String(Math.ceil(now / dayMs) + linkLifetimeDays));

/** When the link expires, in epoch ms. Undefined unless the token was made for these claims. */
export const linkExpiry = (key: Uint8Array, claims: LinkClaims, token: string): number | undefined => {
  const day = token.split('.')[2] ?? '';
  return ticketIfIssued(token, () => linkTokenOf(key, claims, day)) ? Number(day) * dayMs : undefined;
};
