/** The ways in which an erasure treats a row. `treatments.ts` assigns one to each collection. */

import { contactList } from '@perennial/domain/customers/register/contact';
import { registers } from '@perennial/domain/customers/register/schema';
import { memberOf } from '@perennial/domain/input/salvage';
import {
  isActor,
  isOneOf,
  isReference,
  type Subject,
  withoutReferences,
} from '@perennial/domain/platform/erasure/identity';
import { type Decide, withoutTicked } from '@perennial/domain/platform/erasure/review';
import {
  erasedText,
  formerPseudonymOf,
  type RetainedKind,
  requesterId,
} from '@perennial/domain/platform/erasure/rules';
import { anonymous, holds, rewrite, scrub } from '@perennial/domain/platform/erasure/scrub';
import { isPersonalChannel } from '@perennial/domain/platform/notice/channel';
import { contactId } from '@perennial/domain/platform/people/list';
import { fieldValue, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import { withoutCode } from '@perennial/messages/message';
import type { Rows } from '../../core/rows.ts';
import type { NoticeJob } from '../notice/row.ts';
import type { RecordRow } from '../record/row.ts';
import { markFilesOfMessages } from './files.ts';
import type { Work } from './work.ts';

/** `isOwn`: the row belongs to a ticket that the person requested. `record` is such as `ticket/T-1001`. */
type Context = Subject & { decide: Decide; isOwn: boolean; record: string };

export type Sweep<Row> = {
  /** Returns the same row if nothing changes, or undefined to remove it. */
  sweep: (row: Row, context: Context) => unknown;
  /** Gets each page first. */
  before?: (page: Row[], work: Work) => Promise<void>;
  /** Whether the change must wait, for example because a workflow would write the row again. */
  isBlocked?: (row: Row, swept: unknown) => boolean;
};

export type Treatment<Row> =
  | Sweep<Row>
  /** Stays, and is counted where it holds the person. */
  | { retain: RetainedKind; only?: (row: Row) => boolean }
  /** The rows that `only` selects stay, and the others are swept. */
  | ({ retain: RetainedKind; only: (row: Row) => boolean } & Sweep<Row>)
  /** Not swept, and why. */
  | { none: string };

/** References to the person are erased. Any other match is listed, and changes only once it is ticked. */
const clean = (value: unknown, context: Context): unknown =>
  withoutTicked(withoutReferences(value, context), context, context.isOwn, context.decide);

export const texts = { sweep: clean };

export const unlessOpen = { ...texts, isBlocked: ({ open }: { open: boolean }) => open };

/** Removes the row instead of changing it. */
export const wholeRows = {
  sweep: (row: object, context: Context) => (clean(row, context) === row ? row : undefined),
};

/** A row that has the person's id at this path is about them, so every match in it is theirs. */
export const ownIf = (...path: string[]): Sweep<object> => ({
  sweep: (row, context) =>
    path.reduce<unknown>(memberOf, row) === context.person
      ? scrub(row, context.terms, context.pseudonym)
      : clean(row, context),
});

export const ofTicket: Sweep<Pick<Rows['archive'], 'record'>> = {
  sweep: (row, context) => {
    const { person, pseudonym, terms, ownAddresses } = context;
    const { no, requester, openedBy, customer } = row.record;
    const [hasName, hasOwnEmail] = [terms.isOne(requester.name), isOneOf(ownAddresses, requester.email)];
    const isOwnCustomer = customer === context.customer;
    // Staff open tickets for other people, even for a namesake.
    const isSelfService = context.actorIds.some((id) => id === openedBy) && isOwnCustomer;
    const isRequester =
      isReference(requester, context) ||
      (isSelfService && (hasName || hasOwnEmail)) ||
      (hasName && requesterId(no) === person);
    const isErased = [pseudonym, formerPseudonymOf(person)].includes(requester.name);
    const mayBeRequester = isSelfService || hasOwnEmail || isErased || (hasName && isOwnCustomer);
    const rest = isRequester
      ? { ...row, record: { ...row.record, requester: anonymous(requester, pseudonym) } }
      : row;
    return clean(rest, { ...context, isOwn: isRequester || mayBeRequester });
  },
};

type Event = Rows['events']['event'];

/** The person's message loses its whole text. Its files are left to the review. */
const withoutAuthor = (event: Event, { actorIds, pseudonym }: Subject): Event => {
  const { name, ...rest } = event.actor;
  // Without an id, only the pseudonym tells the next round whose event it is.
  const actor: Event['actor'] = actorIds.includes(rest.id) ? rest : { ...rest, name: pseudonym };
  const wrote = event.kind === 'message-received' && event.data.text !== erasedText;
  if (name === actor.name && !wrote) return event;
  const { original: _, ...data } = event.data;
  return { ...event, actor, ...(wrote ? { data: { ...data, text: erasedText } } : {}) };
};

export const ofEvent: Sweep<{ event: Event }> = {
  sweep: (row, context) => {
    if (!isActor(row.event.actor, context.record.replace('ticket/', ''), context)) return clean(row, context);
    const event = withoutAuthor(row.event, context);
    const isOwn = context.isOwn || event.kind === 'message-received';
    return clean(event === row.event ? row : { ...row, event }, { ...context, isOwn });
  },
};

/**
 * A notice holds its ticket and the events of an action. A start goes as soon as it is sent, and its record is open until
 * then. Other jobs hold only ids.
 */
export const ofJob: Sweep<Rows['jobs'] | NoticeJob> = {
  sweep: (row, context) => {
    if (row.kind !== 'notice') return row;
    const action = row.action?.map((event) => memberOf(ofEvent.sweep({ event }, context), 'event') as Event);
    const isChanged = action?.some((event, i) => event !== row.action?.[i]);
    const next = isChanged ? { ...row, action } : row;
    return ofEvent.sweep(next, context);
  },
};

/** Deletes unsent deliveries to the person. A sent one loses its address and text. Those to others are reviewed. */
export const ofDelivery: Sweep<Rows['deliveries']> = {
  sweep: (row, { person, terms, ownAddresses, pseudonym, decide, isOwn }) => {
    // The error's parameters repeat its text.
    const uncoded = withoutCode('lastError', row);
    const { address, payload, letter, lastError, fallbacks = [], tried: _, ...fact } = uncoded;
    const emptied = { ...fact, payload: { subject: '', text: '' } };
    const isAddressee =
      row.recipient === person || [row, ...fallbacks].some((route) => ownAddresses.isOne(route.address));
    if (isPersonalChannel(row.channel) && isAddressee) {
      if (row.state !== 'sent') return undefined;
      return address === '' && payload.text === '' ? row : { ...emptied, address: '' };
    }
    const content = { payload, letter, lastError };
    const hasContent = Boolean(payload.text || payload.json || letter);
    if (!hasContent || !(isOwn || holds(content, terms))) return row;
    if (!decide({ kind: 'notifications', field: 'payload', value: '', excerpt: payload.subject })) return row;
    if (row.state === 'sent') return { ...emptied, address };
    const scrubbed = scrub(content, terms, pseudonym);
    return scrubbed === content ? row : { ...uncoded, ...Object(scrubbed) };
  },
};

/** An id decides. Without one, an address of the person's own does. */
const isTheirs = ({ actorIds, ownAddresses }: Subject, id: unknown, ...addresses: unknown[]): boolean =>
  id === undefined ? addresses.some((one) => isOneOf(ownAddresses, one)) : actorIds.some((one) => one === id);

const isSentBy = ({ message: { from, sender } }: Rows['inbound'], subject: Subject): boolean =>
  isTheirs(subject, sender?.person ?? from.identity?.person, from.address) ||
  (sender !== undefined && isReference(sender, subject));

/** The person's own messages keep only what recognises a repeat. */
export const ofInbound: Sweep<Rows['inbound']> = {
  before: (page, work) =>
    markFilesOfMessages(
      page.filter((row) => isSentBy(row, work)),
      work,
    ),
  sweep: (row, context) => {
    if (!isSentBy(row, context)) return clean(row, context);
    const { tenant, id, channel, receivedAt, ticket, outcome } = row.message;
    const emptied = {
      externalId: '',
      from: { address: '', verified: false },
      text: erasedText,
      attachments: [],
    };
    const end = { outcome: row.state === 'done' ? outcome : 'ignored', ...(ticket && { ticket }) };
    return { ...row, state: 'done', message: { tenant, id, channel, receivedAt, ...emptied, ...end } };
  },
};

export const ofChatTurn: Sweep<Partial<Rows['chatTurns']>> = {
  sweep: (row, context) => {
    const { person, address, email, phone } = row.turn?.user ?? {};
    return isTheirs(context, person, address, email, phone) ? undefined : clean(row, context);
  },
};

export const ofCall: Sweep<Partial<Rows['calls']>> = {
  sweep: (row, context) =>
    isTheirs(context, undefined, row.call?.from, row.call?.to) ? undefined : clean(row, context),
};

export const ofSenderLink: Sweep<Partial<Rows['senderLinks']>> = {
  sweep: (row, context) =>
    isTheirs(context, row.link?.sender.person, row.link?.address) ? undefined : wholeRows.sweep(row, context),
};

/** A probe's result in the queue is only a copy, so it loses every match without a review. */
export const ofAgentTask: Sweep<Rows['agentTasks']> = {
  sweep: (row, { terms, pseudonym }) => {
    const probed = scrub(row.answer?.probed, terms, pseudonym);
    return probed === row.answer?.probed ? row : { ...row, answer: { ...row.answer, probed } };
  },
};

export const ofSearchMiss: Sweep<Rows['searchMisses']> = {
  sweep: (row, context) => (context.actorIds.includes(row.by) ? undefined : wholeRows.sweep(row, context)),
};

/** A contact's id is made from their entry, which so is theirs even without an address of their own. */
const withoutOwnEntry = (row: Rows['registers'], { person, customer, pseudonym }: Context): unknown =>
  customer === undefined || row.customer !== customer
    ? row
    : rewrite(row, (value, key) => {
        const entry = key === 'contacts' ? contactList.element.safeParse(value).data : undefined;
        return entry && contactId(customer, entry) === person ? anonymous(entry, pseudonym) : value;
      });

/** Other people's rows are never touched. A row that its register would refuse must be edited by hand. */
export const ofRegister: Sweep<Rows['registers']> = {
  sweep: (row, context) => {
    const swept = row.register === 'people' ? row : clean(withoutOwnEntry(row, context), context);
    return swept === row ? row : { ...row, row: memberOf(swept, 'row'), rev: row.rev + 1 };
  },
  isBlocked: ({ register }, swept) =>
    Object.entries(registers).some(
      ([name, schema]) => name === register && !schema.safeParse(memberOf(swept, 'row')).success,
    ),
};

/** The plan itself was signed and must keep its hash. Its author's text beside it need not. */
export const ofPlan: Sweep<Rows['migrationPlans']> = {
  sweep: (row, context) => {
    const { plan, ...rest } = row;
    const swept = clean(rest, context);
    return swept === rest ? row : { ...Object(swept), plan };
  },
};

export const ofRecord = ({ name, erasure = {} }: RecordType): Treatment<RecordRow> => {
  const { none, signedIn, without } = erasure;
  if (none) return { none };
  const sweep = (row: RecordRow, context: Context): unknown => {
    const record = row[name] as StoredRecord | undefined;
    const rest = record && without ? without(record, context.person) : record;
    return clean(rest === record ? row : { ...row, [name]: rest }, context);
  };
  const isSigned = (row: RecordRow): boolean =>
    signedIn?.some((state) => state === fieldValue(Object(row[name]), 'state')) ?? false;
  return signedIn ? { sweep, retain: 'signatures', only: isSigned } : { sweep };
};
