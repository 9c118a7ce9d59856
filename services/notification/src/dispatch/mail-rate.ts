import { waitForSlot } from '@perennial/domain/platform/notice/limits';
import type { Delivery } from '@perennial/store/platform/notification/port';

/** Counts the delivery and returns 0, or returns the milliseconds until it may be sent. */
export type MailRate = (delivery: Delivery, now: number) => number;

/** A page is counted but never waits. */
export const mailRate = (maxPerMinute: number): MailRate => {
  const sentAt: number[] = [];
  return ({ channel, event }, now) => {
    if (channel !== 'email') return 0;
    const waitMs = event === 'page' ? 0 : waitForSlot([{ count: maxPerMinute, ms: 60_000 }], sentAt, now);
    if (waitMs === 0) sentAt.push(now);
    if (sentAt.length > maxPerMinute) sentAt.shift();
    return waitMs;
  };
};
