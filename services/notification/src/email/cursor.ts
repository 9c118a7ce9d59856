/** How far a mailbox has been read. */
import type { Listed, Mailbox } from '@perennial/channels/email/imap';
import type { SettingsOf } from '@perennial/domain/desk/channel/schema';
import { z } from 'zod';

const deferredSchema = z.object({
  uid: z.number(),
  size: z.number(),
  arrivedAt: z.number(),
  deferredAt: z.number(),
  retryAt: z.number(),
  error: z.string().optional(),
  /** The id of its placeholder in the triage inbox. */
  placeholder: z.string().optional(),
});
export type Deferred = z.infer<typeof deferredSchema>;

const cursorSchema = z.object({
  /** The settings that it is valid for. */
  folder: z.string(),
  uidValidity: z.string(),
  next: z.number(),
  /** Below this UID, mail that arrived before `since` is skipped. */
  scanEnd: z.number(),
  /** Everything that arrived earlier was read or deliberately left alone. */
  since: z.number(),
  /** Mail below `next` that failed to download, and is retried. */
  deferred: z.array(deferredSchema).default([]),
});
export type Cursor = z.infer<typeof cursorSchema>;

/** Mail of this period is read again after the UIDs changed, in case it arrived out of order. Repeats are recognised. */
const overlapMs = 86_400_000;

export const resume = (
  stored: string | undefined,
  settings: SettingsOf<'imap'>,
  { uidValidity, uidNext }: Pick<Mailbox, 'uidValidity' | 'uidNext'>,
  now: number,
): Cursor => {
  const { address, host, port, user = address, importSince } = settings;
  const server = JSON.stringify([host, port, user]);
  const folder = JSON.stringify([address, settings.folder, importSince]);
  const last = stored === undefined ? undefined : cursorSchema.parse(JSON.parse(stored));
  // The same address on another server is a mailbox that has moved.
  const scan = { folder, uidValidity: `${server}${uidValidity}`, next: 1, scanEnd: uidNext, deferred: [] };
  if (last?.folder === folder) {
    const since = Math.min(last.since, ...last.deferred.map(({ arrivedAt }) => arrivedAt));
    return last.uidValidity === scan.uidValidity ? last : { ...scan, since };
  }
  if (importSince) return { ...scan, since: Date.parse(importSince) };
  // Arrival times have whole seconds.
  return { ...scan, next: uidNext, since: now - (now % 1_000) };
};

export const isWanted = ({ scanEnd, since }: Cursor, { uid, arrivedAt }: Listed): boolean =>
  uid >= scanEnd || arrivedAt >= since;

export const advance = (cursor: Cursor, { uid, arrivedAt }: Listed, now: number): Cursor => ({
  ...cursor,
  next: uid + 1,
  since:
    uid + 1 < cursor.scanEnd ? cursor.since : Math.max(cursor.since, Math.min(arrivedAt, now) - overlapMs),
});
