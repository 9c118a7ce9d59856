import { moveExample } from '@perennial/domain/contracts/contract/move-example';
import { dateAt } from '@perennial/domain/time/dates';
import { defaultTimeZone } from '@perennial/messages/format/zone';

/** The example runs for a year from the first of this month, in its own time zone. */
export const inForceAt = (text: string, now: number): string =>
  moveExample(text, `${dateAt(defaultTimeZone, now).slice(0, 7)}-01`);
