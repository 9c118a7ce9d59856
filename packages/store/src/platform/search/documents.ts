/** Reads the searchable text of tickets and articles from their own collections. The index holds no text. */
import { articleNumbersIn } from '@perennial/domain/desk/article/rules';
import {
  answerKinds,
  type Passage,
  passagesOfEvent,
  passagesOfRecord,
  replyIn,
  type SearchedEvent,
  type SearchedRecord,
  searchedFields,
} from '@perennial/domain/platform/search/ticket-text';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { TicketRow } from '../../desk/ticket/row.ts';
import { foldedText } from './folded-text.ts';
import { learnedFrom } from './lessons.ts';
import type { DocumentRef } from './row.ts';

/** Who may find a document. `removed` hides the older versions of one that no longer exists. */
export type Access = {
  state: 'open' | 'solved' | 'internal' | 'public' | 'removed';
  customer: string;
  openedAt: number;
};

export type SearchDocument = DocumentRef &
  Access & {
    title: string;
    numbers: string[];
    passages: Passage[];
    /** Of a ticket: the vendor's answer, and the articles that the vendor's replies name. */
    answer?: string;
    cited?: string[];
    /** Of an article: words that find it but are never shown; see `lessons.ts`. */
    learned?: string[];
  };

/** Of a longer ticket, the newest messages are searched. The limit applies to public and internal text separately. */
export const maxDocumentLength = 300_000;

export const documentKey = ({ kind, no }: DocumentRef): string => `${kind.charAt(0)}${no}`;
export const refOf = (key: string): DocumentRef => ({
  kind: key.startsWith('t') ? 'ticket' : 'article',
  no: key.slice(1),
});

type Projected = Pick<TicketRow, '_id' | 'customer' | 'state' | 'openedAt'> & {
  record: SearchedRecord & { no: string };
};

const ticketFields = Object.fromEntries(
  [
    'customer',
    'state',
    'openedAt',
    'record.no',
    'record.context.dataScope',
    ...searchedFields.map((name) => `record.${name}`),
  ].map((name) => [name, 1]),
);
const eventFields = {
  '_id': 0,
  'no': 1,
  'event.kind': 1,
  'event.data': 1,
  'event.reason': 1,
  'event.visibility': 1,
  'event.actor.kind': 1,
};

/** A ticket is undefined if the budget was used up before it. */
const readTickets = async (
  rows: Collections,
  tenant: string,
  numbers: string[],
  budget: number,
): Promise<[string, SearchDocument | undefined][]> => {
  if (numbers.length === 0) return [];
  const ids = numbers.map((no) => tenantKey(tenant, no));
  const read = (from: Collections['tickets'], wanted: string[]): Promise<Projected[]> =>
    from
      .find({ _id: { $in: wanted } })
      .project<Projected>(ticketFields)
      .toArray();
  // In this order, a ticket that is archived between the two reads is still found.
  const open = await read(rows.tickets, ids);
  const known = new Set(open.map(({ _id }) => _id));
  const archived =
    known.size === ids.length
      ? []
      : await read(
          rows.archive,
          ids.filter((id) => !known.has(id)),
        );
  const documents = new Map(
    [...open, ...archived].map(({ customer, state, openedAt, record }) => {
      const document: SearchDocument = {
        kind: 'ticket',
        no: record.no,
        title: record.title,
        customer,
        openedAt,
        state: state === 'resolved' || state === 'closed' ? 'solved' : 'open',
        numbers: [
          record.no,
          ...(record.imported ? [record.imported.id, ...(record.imported.aliases ?? [])] : []),
        ],
        passages: passagesOfRecord(record),
        cited: [],
      };
      return [record.no, { document, used: { public: 0, internal: 0 }, answerRank: -1 }];
    }),
  );
  const events = rows.events
    .find({ tenant, no: { $in: [...documents.keys()] } })
    .sort({ no: -1, seq: -1 })
    .project<{ no: string; event: SearchedEvent }>(eventFields)
    .batchSize(2_000);
  let length = 0;
  let current: string | undefined;
  let unreadFrom = '';
  const withMail = new Set<string>();
  for await (const { no, event } of events) {
    if (no !== current && length > budget) {
      unreadFrom = no;
      break;
    }
    current = no;
    if (event.data.via === 'email') withMail.add(no);
    const ticket = documents.get(no);
    if (!ticket) continue;
    const passages = passagesOfEvent(event);
    const reply = replyIn(event, passages);
    const answerRank = reply === '' ? -1 : answerKinds.indexOf(event.kind);
    if (answerRank > ticket.answerRank) {
      ticket.answerRank = answerRank;
      ticket.document.answer = reply;
    }
    ticket.document.cited?.push(...articleNumbersIn(reply));
    for (const passage of passages) {
      const audience = passage.internal ? 'internal' : 'public';
      if (ticket.used[audience] >= maxDocumentLength) continue;
      ticket.used[audience] += passage.text.length;
      length += passage.text.length;
      ticket.document.passages.push(passage);
    }
  }
  for (const no of withMail) {
    const text = await foldedText(rows, tenant, no);
    // Only staff can unfold it.
    if (text !== '') documents.get(no)?.document.passages.push({ text, internal: true });
  }
  return [...documents].map(([no, { document }]) => [
    documentKey(document),
    no > unreadFrom ? document : undefined,
  ]);
};

const readArticles = async (
  rows: Collections,
  tenant: string,
  numbers: string[],
): Promise<SearchDocument[]> => {
  if (numbers.length === 0) return [];
  const found = await rows.searchArticles
    .find({ _id: { $in: numbers.map((no) => `${tenant}/${no}`) } })
    .toArray();
  const lessons = await learnedFrom(
    rows,
    tenant,
    found.flatMap(({ tickets = [] }) => tickets),
  );
  return found.map(({ no, title, text, visibility, tickets = [] }) => ({
    kind: 'article',
    no,
    title,
    state: visibility,
    customer: '',
    openedAt: 0,
    numbers: [no],
    passages: [{ text: text.slice(0, maxDocumentLength), internal: false }],
    learned: tickets.flatMap((ticket) => lessons.get(ticket) ?? []),
  }));
};

const removed = (ref: DocumentRef): SearchDocument => ({
  kind: ref.kind,
  no: ref.no,
  state: 'removed',
  customer: '',
  openedAt: 0,
  title: '',
  numbers: [],
  passages: [],
});

/**
 * One document for each distinct reference, in their order. Once they have `budget` characters, the others are left out;
 * at least one is returned.
 */
export const readDocuments = async (
  rows: Collections,
  tenant: string,
  refs: readonly DocumentRef[],
  budget = Number.POSITIVE_INFINITY,
): Promise<SearchDocument[]> => {
  const unique = [...new Map(refs.map((ref) => [documentKey(ref), ref])).values()];
  const numbers = (kind: DocumentRef['kind']): string[] =>
    unique.filter((ref) => ref.kind === kind).map(({ no }) => no);
  const [tickets, articles] = await Promise.all([
    readTickets(rows, tenant, numbers('ticket'), budget),
    readArticles(rows, tenant, numbers('article')),
  ]);
  const byKey = new Map([...tickets, ...articles.map((article) => [documentKey(article), article] as const)]);
  let length = 0;
  return unique.flatMap((ref) => {
    const document = byKey.has(documentKey(ref)) ? byKey.get(documentKey(ref)) : removed(ref);
    if (!document || length > budget) return [];
    for (const { text } of document.passages) length += text.length;
    return [document];
  });
};
