/** The marks on outgoing mail by which a reply or a bounce finds its ticket and delivery. */
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';

/** The start of a delivery's Message-ID, and of the id that all mails about one object refer to. */
export const idHash = (key: string): string => createHash('sha256').update(key).digest('hex').slice(0, 40);

export const idHashIn = (messageId: string): string | undefined =>
  /^[\da-f]{40}(?=[.@])/.exec(messageId)?.[0];

/** In lower case, because mail servers may change the case of an address. */
export const replyToken = (key: Uint8Array, tenant: string, ticket: string): string => {
  const mac = createHmac('sha256', key).update(`reply-token\0${tenant}\0${ticket}`).digest('hex');
  return `${ticket.toLowerCase()}.${mac.slice(0, 20)}`;
};

/** What looks like a token in an address or a message id. */
export const tokenIn = (text: string): string | undefined =>
  /t-\d{1,12}\.[\da-f]{20}(?=@)/.exec(text.toLowerCase())?.[0];

/** Undefined unless the token was made for a ticket of this vendor. */
export const ticketOfToken = (key: Uint8Array, tenant: string, token: string): string | undefined => {
  const ticket = token.split('.')[0]?.toUpperCase() ?? '';
  const [given, expected] = [Buffer.from(token), Buffer.from(replyToken(key, tenant, ticket))];
  return given.length === expected.length && timingSafeEqual(given, expected) ? ticket : undefined;
};
