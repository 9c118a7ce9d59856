import type { NoticeChannel } from '@perennial/domain/platform/notice/rules';
import { backOffMs } from '@perennial/domain/time/back-off';

/** A delivery with a fallback moves on to it when its channel has failed for this long. */
export const fallBackAfterMs = 300_000;

/** A delivery is retried for this long after its first failure, then dead-lettered. */
export const retryPeriodMs = 3 * 86_400_000;

/** What people read is retried often: a breach notice must leave soon after an outage. */
export const maxBackOffMs = (channel: NoticeChannel): number => (channel === 'webhook' ? 1_800_000 : 120_000);

/** Doubles from one second up to `maxMs`, with ±12.5% jitter so that retries do not all arrive at once. */
export const retryPauseMs = (attempts: number, maxMs = 1_800_000): number =>
  Math.round(backOffMs(attempts, { maxMs }) * (0.875 + Math.random() / 4));
