import { splitRange } from '@perennial/domain/contracts/contract/periods';
import { dateAt } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import type { EvidenceQuery } from './source.ts';

/** The months of the period that have begun by `asOf`. */
export const monthsIn = ({
  contract: { timeZone, from: start },
  from,
  to,
  asOf,
}: EvidenceQuery): DateRange[] =>
  splitRange({ from: start }, 1, { from: dateAt(timeZone, from), to: dateAt(timeZone, to - 1) }).filter(
    (month) => month.from <= dateAt(timeZone, asOf),
  );
