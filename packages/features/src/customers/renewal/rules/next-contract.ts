import { movedToTerm } from '@perennial/domain/contracts/contract/carry-over';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { yearRangesOf } from '@perennial/domain/contracts/contract/years';
import { addDays, addMonths } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { renewedTitle } from './renewed-title.ts';

export const nextTerm = (old: DateRange, from = addDays(old.to, 1)): DateRange => ({
  from,
  to: addDays(addMonths(from, 12), -1),
});

/** The same clauses for a later term. `year` is the last one of `current`. */
export const renewed = (
  current: ContractDraft,
  { from, to }: DateRange,
  year: DateRange = yearRangesOf(current).at(-1) ?? current,
): ContractDraft => {
  const { id, title, titleZh } = current;
  const [was, next] = [current.from.slice(0, 4), from.slice(0, 4)];
  // The successor of a short term, or of one named after its last year, would otherwise get the same id.
  const suffix = was === next || id.endsWith(next) ? from : next;
  return {
    ...movedToTerm(current, year, { from, to }),
    id: `${id.replace(/-?20\d\d(-\d\d-\d\d)?$/, '').slice(0, 52)}-${suffix}`,
    ...(title !== undefined && { title: renewedTitle(title, current, { from, to }) }),
    ...(titleZh !== undefined && { titleZh: renewedTitle(titleZh, current, { from, to }) }),
  };
};

/** A file must not have empty lists or undefined members. */
export const fileOf = ({
  phases = [],
  paymentSchedule = [],
  ...draft
}: ContractDraft): Record<string, unknown> =>
  JSON.parse(
    JSON.stringify(
      writableFile({
        ...draft,
        ...(phases.length > 0 && { phases }),
        ...(paymentSchedule.length > 0 && { paymentSchedule }),
      }),
    ),
  );
