/** A session as an iCalendar invitation (RFC 5546). A later `sequence` replaces the event in the calendar. */

import { escaped, fold, type Invitation } from '@perennial/domain/contracts/calendar/icalendar';
import { oneLine } from '@perennial/domain/text/rules';
import type { TrainingSession } from '../rules.ts';

const utc = (at: number): string => new Date(at).toISOString().replace(/[-:]|\.\d+/g, '');

/** `organizer` and `attendee` are email addresses. */
export const invitationOf = (
  { tenant, no, openedAt, title, startsAt, minutes, location, sequence }: TrainingSession,
  method: Invitation['method'],
  { organizer, attendee, now }: { organizer: string; attendee: string; now: number },
): Invitation => {
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Perennial//Training//EN',
    `METHOD:${method}`,
    'BEGIN:VEVENT',
    `UID:${no}.${openedAt}@${tenant}.perennial`,
    `SEQUENCE:${sequence}`,
    `DTSTAMP:${utc(now)}`,
    `DTSTART:${utc(startsAt)}`,
    `DTEND:${utc(startsAt + minutes * 60_000)}`,
    `SUMMARY:${escaped(oneLine(title, 200))}`,
    ...(location === undefined ? [] : [`LOCATION:${escaped(oneLine(location, 300))}`]),
    `ORGANIZER:mailto:${organizer}`,
    `ATTENDEE;ROLE=REQ-PARTICIPANT;PARTSTAT=NEEDS-ACTION;RSVP=TRUE:mailto:${attendee}`,
    `STATUS:${method === 'CANCEL' ? 'CANCELLED' : 'CONFIRMED'}`,
    'END:VEVENT',
    'END:VCALENDAR',
  ];
  return { method, content: `${lines.map(fold).join('\r\n')}\r\n` };
};
