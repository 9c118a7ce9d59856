/** Reads the new mail of one mailbox into the inbound queue. The cursor moves in the transaction that stores the mail. */

import { type Listed, type Mailbox, sliceBytes } from '@perennial/channels/email/imap';
import { release } from '@perennial/channels/email/release';
import { maxMailBytes } from '@perennial/domain/desk/channel/kinds/email';
import type { ChannelConfig } from '@perennial/domain/desk/channel/schema';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Arrival, draftOfMail, type MailDeps } from '@perennial/features/desk/email/actions/draft';
import { mailChannels } from '@perennial/features/platform/personal-link/mailboxes';
import type { Store } from '@perennial/features/store';
import { advance, type Cursor, isWanted } from './cursor.ts';

export type DrainDeps = MailDeps & {
  store: Pick<Store, 'channels' | 'inbound' | 'queues'>;
  now: () => number;
};

export type Reading = {
  channel: ChannelConfig<'imap'>;
  mailbox: Mailbox;
  cursor: Cursor;
  /** How often each mail has failed, by UIDVALIDITY and UID. Outlives the connection. */
  failures: Map<string, number>;
};

const batchSize = 32;
/** After so many failures a mail is deferred, so that the mail behind it is read. */
const maxFailures = 3;

/** One large mail at a time in the whole process, however many mailboxes it reads. */
let largeMail: Promise<unknown> = Promise.resolve();
const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
  const result = largeMail.then(work, work);
  largeMail = result;
  return result;
};

const failureKey = ({ mailbox }: Reading, { uid }: Listed): string => `${mailbox.uidValidity}/${uid}`;

/** A mail that has failed goes alone, so that the one to blame is found. */
const nextBatch = (reading: Reading, waiting: Listed[]): Listed[] => {
  const alone = waiting
    .slice(0, batchSize)
    .findIndex((mail) => mail.size > sliceBytes / 8 || reading.failures.has(failureKey(reading, mail)));
  return waiting.splice(0, alone < 0 ? batchSize : Math.max(1, alone));
};

type MakeDraft = (mail: Listed, raw: Uint8Array, fault?: Arrival['fault']) => Promise<InboundDraft>;

export const draftMaker = async (deps: DrainDeps, { channel }: Reading): Promise<MakeDraft> => {
  const { tenant } = channel;
  const own = (await mailChannels(deps.store, tenant)).map(({ settings }) => settings.address);
  return (mail, raw, fault) =>
    draftOfMail(deps, { tenant, channel, own, raw, fault, receivedAt: Math.min(mail.arrivedAt, deps.now()) });
};

export const isStoreOutage = (error: unknown): boolean =>
  error instanceof DomainError && error.code === 'store.unavailable';

/** A mail that has been deleted gives no draft. */
export const download = async (
  mailbox: Mailbox,
  batch: Listed[],
  draft: MakeDraft,
): Promise<InboundDraft[]> => {
  const starts = await mailbox.fetchStarts(batch.map(({ uid }) => uid));
  const drafts = batch.map(async (mail): Promise<InboundDraft[]> => {
    const start = starts.get(mail.uid);
    if (!start || (start.length === 0 && mail.size > 0)) {
      if ((await mailbox.list(mail.uid))[0]?.uid === mail.uid)
        throw new Error(`the server did not return mail ${mail.uid}`);
      return [];
    }
    if (start.length < sliceBytes) return [await draft(mail, start)];
    if (mail.size > maxMailBytes) return [await draft(mail, start, 'tooLarge')];
    return inTurn(async () => {
      const raw = await mailbox.fetchRest(mail.uid, start, maxMailBytes);
      const made = await (raw.length > maxMailBytes ? draft(mail, start, 'tooLarge') : draft(mail, raw));
      release(raw);
      return [made];
    });
  });
  return (await Promise.all(drafts)).flat();
};

export const saveCursor = async (
  { store }: DrainDeps,
  reading: Reading,
  cursor: Cursor,
  drafts: InboundDraft[] = [],
): Promise<void> => {
  const { tenant, id } = reading.channel;
  await store.inbound.accept(tenant, drafts, { source: id, value: JSON.stringify(cursor) });
  reading.cursor = cursor;
};

export const drainMailbox = async (
  deps: DrainDeps,
  reading: Reading,
  stopping: AbortSignal,
): Promise<void> => {
  const { mailbox, failures } = reading;
  const listed = await mailbox.list(reading.cursor.next);
  const newest = listed.at(-1);
  if (!newest) return;
  const draft = await draftMaker(deps, reading);
  const waiting = listed.filter((mail) => isWanted(reading.cursor, mail));
  do {
    const batch = nextBatch(reading, waiting);
    const keys = batch.map((mail) => failureKey(reading, mail));
    try {
      const defers = keys.some((key) => (failures.get(key) ?? 0) >= maxFailures);
      const drafts = batch.length > 0 && !defers ? await download(mailbox, batch, draft) : [];
      const added = defers ? batch.map((mail) => ({ ...mail, deferredAt: deps.now(), retryAt: 0 })) : [];
      const deferred = [...reading.cursor.deferred, ...added];
      const last = waiting.length > 0 ? (batch.at(-1) ?? newest) : newest;
      await saveCursor(deps, reading, { ...advance(reading.cursor, last, deps.now()), deferred }, drafts);
      for (const key of keys) failures.delete(key);
    } catch (error) {
      if (!isStoreOutage(error)) for (const key of keys) failures.set(key, (failures.get(key) ?? 0) + 1);
      throw error;
    }
  } while (waiting.length > 0 && !stopping.aborted);
};
