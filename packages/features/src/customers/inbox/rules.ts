/** `open` adds what waits for the customer, and work in progress that needs nobody now. */
export const inboxViews = ['mine', 'snoozed', 'team', 'open'] as const;
export type InboxView = (typeof inboxViews)[number];

export const urgencies = ['urgent', 'today', 'later'] as const;
export type Urgency = (typeof urgencies)[number];

export const maxSnoozeDays = 30;
export const mentionDays = 30;
export const undeliveredDays = 30;
export const maxItems = 1_000;

/** Nothing in a record shows that these are done. */
export const isDismissible = (kind: string): boolean => kind === 'mention' || kind === 'undelivered';

const dayMs = 86_400_000;
const warningMs = 15 * 60_000;

type Timed = { action: string; level?: string | undefined; dueAt?: number | undefined };

const isCritical = ({ level, action }: Timed): boolean => level === 'P1' || action === 'unblock';

/** Work without a deadline counts as today's, because somebody is waiting for it. */
export const urgencyOf = (work: Timed, now: number): Urgency => {
  if (isCritical(work) || (work.dueAt ?? Infinity) <= now + warningMs) return 'urgent';
  return (work.dueAt ?? now) <= now + dayMs ? 'today' : 'later';
};

export type Ranked = Timed & { urgency: Urgency; key: string };

const byUrgency = (a: Ranked, b: Ranked): number =>
  urgencies.indexOf(a.urgency) - urgencies.indexOf(b.urgency) ||
  Number(isCritical(b)) - Number(isCritical(a)) ||
  (a.dueAt ?? Number.MAX_VALUE) - (b.dueAt ?? Number.MAX_VALUE) ||
  (a.key < b.key ? -1 : 1);

/** Counts the items and keeps only the `limit` most urgent: thousands that outlive a garbage collection stall the process. */
export const firstPage = <T extends Ranked & { snoozedUntil: number | undefined }>(
  all: Iterable<T>,
  view: InboxView,
  limit: number,
): { items: T[]; total: number; urgent: number; snoozed: number } => {
  const counts = { total: 0, urgent: 0, snoozed: 0 };
  let items: T[] = [];
  let last: T | undefined;
  for (const item of all) {
    const isSnoozed = item.snoozedUntil !== undefined;
    if (isSnoozed) counts.snoozed += 1;
    if (isSnoozed !== (view === 'snoozed')) continue;
    counts.total += 1;
    if (item.urgency === 'urgent') counts.urgent += 1;
    if (!last || byUrgency(item, last) < 0) items.push(item);
    if (items.length < 2 * limit) continue;
    items = items.sort(byUrgency).slice(0, limit);
    last = items.at(-1);
  }
  return { items: items.sort(byUrgency).slice(0, limit), ...counts };
};

/** A snooze must not hide a deadline: the item returns shortly before it, and again when it passes. */
export const snoozeEnd = (since: number, until: number, dueAt = Infinity): number =>
  Math.min(until, ...[dueAt - warningMs, dueAt].filter((at) => at > since));

export type Contact = { id: string; name: string; email?: string; phone?: string };

/** The id of the one person who matches the requester's email address, or else phone number, or else name. */
export const requesterAmong = (
  people: readonly Contact[],
  requester: Omit<Contact, 'id'>,
): string | undefined => {
  const field = (['email', 'phone'] as const).find((name) => requester[name]) ?? 'name';
  const [one, another] = people.filter(
    (person) => person[field]?.toLowerCase() === requester[field]?.toLowerCase(),
  );
  return another ? undefined : one?.id;
};
