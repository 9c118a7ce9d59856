/** The providers' published limits for one recipient. */
import { dayMs, hourMs, minuteMs } from '../../contracts/calendar/dates.ts';

/** At most `count` messages in any `ms`. */
export type SendLimit = { count: number; ms: number };

/**
 * Pages and other notifications have separate budgets, so that notifications never use up a page. WeCom allows an app 30
 * messages a minute and 1,000 an hour to one member. Aliyun counts SMS by template; one page a minute is our own limit.
 */
export const sendLimits = {
  'wecom-page': [
    { count: 10, ms: minuteMs },
    { count: 200, ms: hourMs },
  ],
  'wecom-notice': [
    { count: 20, ms: minuteMs },
    { count: 800, ms: hourMs },
  ],
  'robot': [{ count: 20, ms: minuteMs }],
  'dingtalk-robot': [{ count: 20, ms: minuteMs }],
  'feishu-robot': [
    { count: 5, ms: 1_000 },
    { count: 100, ms: minuteMs },
  ],
  'sms-page': [
    { count: 1, ms: minuteMs },
    { count: 50, ms: dayMs },
  ],
  'sms-notice': [{ count: 50, ms: dayMs }],
  'voice': [
    { count: 1, ms: minuteMs },
    { count: 5, ms: hourMs },
    { count: 20, ms: dayMs },
  ],
} satisfies Record<string, SendLimit[]>;

/** One message's claim on a recipient's budget. A repeat with the same `key` is not counted again. */
export type SendSlot = { tenant: string; budget: keyof typeof sendLimits; address: string; key: string };

/** How long until one more message fits; 0 if it fits now. `sent` is in ascending order. */
export const waitForSlot = (limits: readonly SendLimit[], sent: readonly number[], now: number): number =>
  Math.max(0, ...limits.map(({ count, ms }) => (sent.at(-count) ?? Number.NEGATIVE_INFINITY) + ms - now));

/** WeChat customer service takes this many messages after each message of the customer, within this time. */
export const kfWindow = { count: 5, ms: 48 * hourMs } satisfies SendLimit;

/** The right to send one message in a customer's chat, or why there is none. */
export type KfSlot = { channel: string; msgid: string; isLast: boolean } | { refused: 'expired' | 'used' };
