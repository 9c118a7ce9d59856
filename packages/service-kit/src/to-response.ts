import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { present } from './response.ts';

export const chinaTime = isoIn(defaultTimeZone);

/** `present` with the offset +08:00, for records that have no time zone of their own. */
export const toResponse: typeof present = (schema, record) => present(schema, record, chinaTime);
