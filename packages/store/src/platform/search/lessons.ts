/**
 * The words of the tickets that an article has answered help to find it. Only the tickets' numbers are stored, so their
 * words follow every correction, erasure and deletion.
 */
import { findPersonalDetails } from '@perennial/domain/desk/article/personal-details';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import type { TicketRow } from '../../desk/ticket/row.ts';

const maxLessons = 20;
/** The start of a description says what it is about. A signature comes later. */
const lessonLength = 120;

export const addLesson = async (
  rows: Collections,
  { tenant, article, ticket }: { tenant: string; article: string; ticket: string },
  session?: Session,
): Promise<void> => {
  await rows.searchArticles.updateOne(
    { _id: `${tenant}/${article}`, tickets: { $ne: ticket } },
    { $push: { tickets: { $each: [ticket], $slice: -maxLessons } } },
    session && { session },
  );
};

/** Stores what changed tickets cite. Returns the articles that must be indexed again, because they learn from one of them. */
export const learnFrom = async (
  rows: Collections,
  tenant: string,
  tickets: readonly { no: string; cited?: string[] }[],
): Promise<string[]> => {
  if (tickets.length === 0) return [];
  for (const { no: ticket, cited = [] } of tickets)
    for (const article of new Set(cited)) await addLesson(rows, { tenant, article, ticket });
  return rows.searchArticles.distinct('no', { tenant, tickets: { $in: tickets.map(({ no }) => no) } });
};

/** Other customers search these words, so nothing may remain by which they could test for a name or a number. */
const withoutDetails = (text: string, names: string[]): string =>
  findPersonalDetails(text, { name: names, customer: [] })
    .reduce((rest, detail) => rest.replaceAll(detail.text, ' '), text)
    .normalize('NFKC')
    .replace(/[\w./-]*\d[\w./-]*/g, ' ');

const projection = {
  'customer': 1,
  'record.no': 1,
  'record.title': 1,
  'record.description': 1,
  'record.requester.name': 1,
  'record.context.siteName': 1,
};

/** By ticket number. */
export const learnedFrom = async (
  rows: Collections,
  tenant: string,
  numbers: string[],
): Promise<Map<string, string>> => {
  if (numbers.length === 0) return new Map();
  const filter = { _id: { $in: numbers.map((no) => tenantKey(tenant, no)) } };
  const read = (from: Collections['tickets']): Promise<TicketRow[]> =>
    from.find(filter, { projection }).toArray();
  const tickets = [...(await read(rows.tickets)), ...(await read(rows.archive))];
  const customers = tickets.map(({ customer }) => `${tenant}/customers/${customer}`);
  const customerNames: string[] = await rows.registers.distinct('row.name', { _id: { $in: customers } });
  return new Map(
    tickets.map(({ record: { no, title, description, requester, context } }) => [
      no,
      withoutDetails(`${title}\n${description.slice(0, lessonLength)}`, [
        requester.name,
        context.siteName,
        ...customerNames,
      ]),
    ]),
  );
};
