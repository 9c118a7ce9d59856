/**
 * Marks the files that came with an erased person's messages. The purge deletes them: finding out whether another record
 * uses the same bytes takes longer than a transaction may.
 */

import { memberOf } from '@perennial/domain/input/salvage';
import { isActor } from '@perennial/domain/platform/erasure/identity';
import type { Rows } from '../../core/rows.ts';
import type { Work } from './work.ts';

/** The hashes of a message's attachments and of its original mail. */
const filesOf = (message: unknown): string[] =>
  [memberOf(message, 'original'), memberOf(message, 'attachments')]
    .flat()
    .map((file) => memberOf(file, 'sha256'))
    .filter((hash) => typeof hash === 'string');

export const markFiles = async (
  { rows, session, row: { tenant } }: Work,
  hashes: string[],
): Promise<void> => {
  if (hashes.length === 0) return;
  const ids = hashes.map((hash) => `${tenant}/${hash}`);
  await rows.attachments.updateMany({ _id: { $in: ids } }, { $set: { erased: true } }, { session });
};

/** No event links the mail that opened a ticket, and its inbound message expires. It is the ticket's first. */
const openingMails = async (
  { rows, session, row: { tenant } }: Work,
  tickets: string[],
): Promise<string[]> => {
  if (tickets.length === 0) return [];
  const mails = await rows.attachments
    .find({ tenant, ticket: { $in: tickets } }, { session })
    .sort({ 'meta.createdAt': -1 })
    .toArray();
  return [...new Map(mails.map(({ ticket, meta }) => [ticket, meta.sha256])).values()];
};

export const markFilesOfEvents = async (page: Rows['events'][], work: Work): Promise<void> => {
  const own = page.filter(({ event, no }) => isActor(event.actor, no, work));
  const opened = own.filter(({ event }) => event.kind === 'opened' && event.data.channel === 'email');
  const sent = own.flatMap(({ event }) => (event.kind === 'message-received' ? filesOf(event.data) : []));
  const tickets = opened.map(({ no }) => no);
  await markFiles(work, [...sent, ...(await openingMails(work, tickets))]);
};

export const markFilesOfMessages = (own: Rows['inbound'][], work: Work): Promise<void> =>
  markFiles(
    work,
    own.flatMap(({ message }) => filesOf(message)),
  );
