import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { maxReportAgeDays } from '@perennial/domain/desk/ticket/rules';
import { first, type Headers } from './headers.ts';
import { withoutComments } from './verify.ts';

/** RFC 5322. Without a zone, the time would be read in this host's. */
const dateTime = /^(?:\w{3}, ?)?\d{1,2} \w{3} \d{4} \d\d:\d\d(?::\d\d)? (?:[+-]\d{4}|gmt|utc?)$/;

/**
 * When a trusted server received the mail, or else `postedAt`. Only the topmost Received header counts: the sender may
 * have written any other, also in a trusted server's name.
 */
export const receiptTime = (
  headers: Headers,
  trustedServers: readonly string[],
  postedAt: number,
): number => {
  const header = withoutComments(first(headers, 'received')).replace(/\s+/g, ' ');
  const end = header.lastIndexOf(';');
  // The sender chooses the name after `from`, and could put a second `by` into it.
  const [server, ...others] = header.slice(0, end).match(/(?<=(?:^| )by )[^ ;]+/g) ?? [];
  const date = header.slice(end + 1).trim();
  if (!server || others.length > 0 || !trustedServers.includes(server) || !dateTime.test(date))
    return postedAt;
  const at = Date.parse(date);
  return at < postedAt ? Math.max(at, postedAt - maxReportAgeDays * dayMs) : postedAt;
};
