/**
 * Letters about an event of a run: to its author, and to the project managers of the vendor and of the customer; what is
 * escalated goes to the author's manager, too.
 */
import type { FlowEvent } from '@perennial/domain/flow/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/i18n/locales';
import type { NoticeText } from '@perennial/i18n/notice';
import { everyItem } from '@perennial/store/every-item';
import type { Delivery, RegisterRepository } from '@perennial/store/ports';
import type { Addressee } from '../approvals/recipients.ts';

export type LetterDeps = { registers: Pick<RegisterRepository, 'list'>; now: () => number };

/** `customer` is empty where several are concerned: then only the vendor's own people are written to. */
export type LetterAbout = {
  tenant: string;
  customer: string;
  no: string;
  workflowId: string;
  author: string;
  /** Others who are told of single events, by kind. */
  others?: Readonly<Record<string, readonly string[]>>;
};

const addresseesOf = async (
  { registers }: LetterDeps,
  { tenant, customer, author, workflowId, others = {} }: LetterAbout,
): Promise<(event: Event) => Addressee[]> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: workflowId };
  const people = await everyItem((page) => registers.list(scope, 'people', page));
  const manager = people.find(({ id }) => id === author)?.manager;
  return ({ kind }) => {
    const own = [author, ...(kind.endsWith('-escalated') ? [manager] : []), ...(others[kind] ?? [])];
    return people.flatMap(({ id, roles, contacts, locale, customer: of }) =>
      contacts.email !== undefined &&
      (own.includes(id) || (roles.includes('project-manager') && (of === undefined || of === customer)))
        ? [{ id, address: contacts.email, locale }]
        : [],
    );
  };
};

type Event = Pick<FlowEvent<string>, 'seq' | 'kind'>;

/** One to each; sent again, it has the same id and goes once. */
export const lettersTo = (
  { now }: Pick<LetterDeps, 'now'>,
  { tenant, customer, no, workflowId }: LetterAbout,
  { seq }: Pick<Event, 'seq'>,
  addressees: readonly Addressee[],
  textFor: (locale: Locale) => NoticeText,
): Delivery[] => {
  const at = now();
  return addressees.map(({ id, address, locale }) => ({
    id: `${workflowId}/${seq}/${id}/email`,
    tenant,
    customer,
    ticket: no,
    seq,
    event: 'escalated',
    audience: 'person',
    channel: 'email',
    recipient: id,
    address,
    locale,
    payload: textFor(locale),
    state: 'queued',
    attempts: 0,
    createdAt: at,
    nextAttemptAt: at,
  }));
};

/** Of all events those that somebody has to look at, or has waited for. */
export const lettersOf = async <E extends Event>(
  deps: LetterDeps,
  about: LetterAbout,
  events: readonly E[],
  textOf: (event: E, locale: Locale) => NoticeText,
): Promise<Delivery[]> => {
  if (events.length === 0) return [];
  const addressees = await addresseesOf(deps, about);
  return events.flatMap((event) =>
    lettersTo(deps, about, event, addressees(event), (locale) => textOf(event, locale)),
  );
};
