/** Personal links to the reports and notices that are mailed to a customer's people. */
import { linkToken } from '@perennial/channels/email/trace';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { LinkSigner, OptionalSigner } from '../../../platform/personal-link/signer.ts';

/** By the event of a delivery: the start of the console path that its text links to. */
export const consolePaths = {
  'quarterly-report': '/reports?',
  'annual-review': '/annual-reviews/',
  'drill': '/prevention?tab=drills&id=',
  'health-check': '/health-checks/',
  'assessment': '/assessments/',
  'change-notice': '/changes?tab=notices',
} as const satisfies Partial<Record<Delivery['event'], string>>;

export type DocumentKind = keyof typeof consolePaths;

export const isDocumentKind = (kind: string): kind is DocumentKind => Object.hasOwn(consolePaths, kind);

/** A quarterly report has the number of its approval, or `{contract}:{period}` if it was sent without one. */
export type DocumentRef = { tenant: string; customer: string; kind: DocumentKind; no: string };

/** The number may have dots and mixed case, so the token signs it without containing it. */
export const claimsOf = ({ tenant, customer, kind, no }: DocumentRef) => ({
  kind: `${customer}/${kind}/${no}`,
  tenant,
  id: 'd',
});

export const documentLinkOf = (
  { master, consoleUrl, now }: LinkSigner,
  ref: DocumentRef,
  address: string,
): string => {
  const token = linkToken(ringOf(master).active, { ...claimsOf(ref), address }, now());
  return `${consoleUrl}/hooks/document/${ref.tenant}/${ref.customer}/${ref.kind}/${encodeURIComponent(ref.no)}/${token}`;
};

/** Replaces the console URL as the mail is sent, so that the link is not stored, and does not expire while it is held. */
export const withDocumentLink = (
  { master, consoleUrl, now }: OptionalSigner,
  { tenant, customer, event: kind, ticket: no, channel, address }: Delivery,
  text: string,
): string => {
  if (!master || channel !== 'email' || !isDocumentKind(kind)) return text;
  const link = documentLinkOf({ master, consoleUrl, now }, { tenant, customer, kind, no }, address);
  const path = consolePaths[kind];
  const rest = path.endsWith('/') ? escapeRegExp(no) : '\\S*';
  return text.replace(new RegExp(escapeRegExp(consoleUrl + path) + rest, 'g'), () => link);
};

/** Only an email gets a personal link, so a report goes by email to every recipient with an address. */
export const byEmail = (person: Recipient): Recipient => {
  const { email } = person.contacts;
  return email ? { ...person, contacts: { email } } : person;
};
