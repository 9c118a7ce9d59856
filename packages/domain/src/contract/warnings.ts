import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../errors.ts';
import { addDays } from '../time/dates.ts';
import type { DateRange } from '../time/rules.ts';
import { endsOnAnniversary } from './term-length.ts';

/** What is valid in a contract, but probably not meant. */
export const contractWarnings = ({ from, to }: DateRange): FieldFault[] =>
  endsOnAnniversary({ from, to })
    ? [{ path: '/to', code: 'extraDay', ...msg('contract.extraDay', { from, to, last: addDays(to, -1) }) }]
    : [];
