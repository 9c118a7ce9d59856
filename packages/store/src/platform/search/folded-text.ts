import type { Collections } from '../../core/collections.ts';

/** Each reply quotes the earlier ones, so the latest few hold nearly all of it. */
const maxMails = 20;
const maxLength = 50_000;

/** The distinct lines that were folded away from a ticket's mails. */
export const foldedText = async (rows: Collections, tenant: string, no: string): Promise<string> => {
  const mails = await rows.inbound
    .find(
      { tenant, 'message.ticket': no, 'message.quoted': { $exists: true } },
      { projection: { 'message.quoted': 1 } },
    )
    .sort({ 'message.receivedAt': -1 })
    .limit(maxMails)
    .toArray();
  const lines = mails.flatMap(({ message }) => message.quoted?.split('\n') ?? []);
  return [...new Set(lines.map((line) => line.replace(/^[>\s]+/, '')))].join('\n').slice(0, maxLength);
};
