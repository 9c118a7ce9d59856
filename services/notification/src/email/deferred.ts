/** Retries the mail that failed to download. Every error counts as temporary, because servers word them freely. */
import { mailboxError } from '@perennial/channels/email/mailbox-error';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { english } from '@perennial/messages/message';
import type { Deferred } from './cursor.ts';
import { type DrainDeps, download, draftMaker, isStoreOutage, type Reading, saveCursor } from './drain.ts';

/** Leaves a person time to answer within an hour of the mail's arrival. */
const triageAfterMs = 600_000;
const minPauseMs = 10_000;
const maxPauseMs = 600_000;
const retryPeriodMs = 7 * 86_400_000;

const update = (deps: DrainDeps, reading: Reading, mail: Deferred): Promise<void> => {
  const deferred = reading.cursor.deferred.map((one) => (one.uid === mail.uid ? mail : one));
  return saveCursor(deps, reading, { ...reading.cursor, deferred });
};

const remove = (
  deps: DrainDeps,
  reading: Reading,
  mail: Deferred,
  drafts?: InboundDraft[],
): Promise<void> => {
  const deferred = reading.cursor.deferred.filter(({ uid }) => uid !== mail.uid);
  return saveCursor(deps, reading, { ...reading.cursor, deferred }, drafts);
};

const addPlaceholder = async (deps: DrainDeps, reading: Reading, mail: Deferred): Promise<void> => {
  const { channel, mailbox } = reading;
  const raw = `Message-ID: <${mailbox.uidValidity}/${mail.uid}@${channel.id}>\nSubject: UID ${mail.uid}\n\n`;
  const draft = await draftMaker(deps, reading);
  const [stored] = await deps.store.inbound.accept(channel.tenant, [
    await draft(mail, Buffer.from(raw), 'unreadable'),
  ]);
  await update(deps, reading, { ...mail, placeholder: stored?.id });
};

const dismissPlaceholder = async ({ store }: DrainDeps, tenant: string, id: string): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: 'deferred-mail' };
  if ((await store.inbound.get(scope, id))?.outcome === 'triage')
    await store.inbound.dismiss(scope, id, { reason: english('email.downloadedLater'), sameSender: false });
};

const retry = async (deps: DrainDeps, reading: Reading, mail: Deferred): Promise<void> => {
  const { tenant, id, settings } = reading.channel;
  let drafts: InboundDraft[];
  try {
    drafts = await download(reading.mailbox, [mail], await draftMaker(deps, reading));
    await remove(deps, reading, mail, drafts);
  } catch (cause) {
    if (isStoreOutage(cause)) throw cause;
    const error = oneLine(mailboxError(cause, settings).message, 300);
    const ageMs = deps.now() - mail.deferredAt;
    const givesUp = ageMs >= retryPeriodMs && mail.placeholder !== undefined;
    deps.logger.warn({ tenant, channel: id, uid: mail.uid, error, givesUp }, 'failed to download a mail');
    const retryAt = deps.now() + Math.min(minPauseMs + ageMs / 4, maxPauseMs);
    return givesUp ? remove(deps, reading, mail) : update(deps, reading, { ...mail, error, retryAt });
  }
  if (mail.placeholder && drafts.length > 0) await dismissPlaceholder(deps, tenant, mail.placeholder);
};

/** Returns the error of a mail that is neither downloaded nor in the triage inbox yet. */
export const retryDeferred = async (deps: DrainDeps, reading: Reading): Promise<string | undefined> => {
  const now = deps.now();
  // Some servers close the connection when a download fails. The mail that has waited longest goes first next time.
  for (const mail of reading.cursor.deferred.toSorted((a, b) => a.retryAt - b.retryAt))
    if (mail.retryAt <= now && reading.mailbox.isOpen()) await retry(deps, reading, mail);
  for (const mail of reading.cursor.deferred)
    if (!mail.placeholder && now - mail.deferredAt >= triageAfterMs)
      await addPlaceholder(deps, reading, mail);
  return reading.cursor.deferred.find(({ placeholder, error }) => !placeholder && error)?.error;
};
