/** The files that a ticket names by `path` or carries as base64 `content`. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { causeOf } from '@perennial/cli-kit/failure';
import { locateInside, maxFileBytes } from '@perennial/cli-kit/files/inside';
import { isObject } from '@perennial/domain/input/is-object';
import { type Entry, objectsIn, type Warn } from '@perennial/features/desk/ticket-import/read/entry';
import { type Message, msg } from '@perennial/messages/message';

/** `read` is called again for the upload, so that a batch does not hold its files in memory. */
export type PendingFile = { name: string; bytes: number; read: () => Promise<Uint8Array<ArrayBuffer>> };

const locate = async (folder: string, path: string): Promise<string | Message> => {
  try {
    const found = await locateInside(folder, path);
    if ('file' in found) return found.file;
    return found.fault === 'fileTooLarge'
      ? msg('ticketImport.fileTooLarge', { name: path })
      : msg(`ticketImport.${found.fault}`, { path, folder });
  } catch (error) {
    return msg('ticketImport.fileUnreadable', { path, cause: causeOf(error) });
  }
};

const readerOf = async (
  { path, content }: Record<string, unknown>,
  folder: string,
): Promise<PendingFile['read'] | Message> => {
  if (typeof content === 'string')
    return /[^\w\s+/=-]/.test(content)
      ? msg('ticketImport.notBase64')
      : async () => Buffer.from(content, 'base64');
  if (typeof path !== 'string') return msg('ticketImport.noFile');
  const found = await locate(folder, path);
  return typeof found === 'string' ? () => readFile(found) : found;
};

/** Replaces each attachment of the ticket with its name and hash, as the API takes it, and returns the files to upload. */
export const hashAttachments = async (
  { ticket, errors, line }: Entry,
  folder: string,
  warn: Warn,
): Promise<PendingFile[]> => {
  const files: PendingFile[] = [];
  const owners = [
    { owner: ticket, path: '' },
    ...objectsIn(ticket.messages).map((owner, i) => ({ owner, path: `/messages/${i}` })),
  ];
  for (const { owner, path } of owners) {
    if (!Array.isArray(owner.attachments)) continue;
    const hashed: object[] = [];
    for (const [i, item] of owner.attachments.entries()) {
      const fail = (message: Message): void =>
        void errors.push({ path: `${path}/attachments/${i}`, code: 'attachment', ...message });
      const given: Record<string, unknown> = isObject(item) ? item : { path: item };
      const read = await readerOf(given, folder);
      if (typeof read !== 'function') {
        fail(read);
        continue;
      }
      const name = String(given.name ?? given.path ?? 'attachment')
        .replace(/^.*[/\\]/s, '')
        .slice(-200)
        .toWellFormed();
      const bytes = await read();
      const sha256 = createHash('sha256').update(bytes).digest('hex');
      if (bytes.length > maxFileBytes) fail(msg('ticketImport.fileTooLarge', { name }));
      else if (given.sha256 !== undefined && given.sha256 !== sha256)
        fail(msg('ticketImport.fileChanged', { name }));
      else if (bytes.length === 0) warn(msg('ticketImport.fileEmpty', { name }), line);
      else {
        hashed.push({ name, sha256 });
        files.push({ name, bytes: bytes.length, read });
      }
    }
    owner.attachments = hashed;
  }
  return files;
};
