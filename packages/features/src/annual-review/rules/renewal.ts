/** Next year's term, fee and contract. */

import { checkContract } from '@perennial/domain/contract/check';
import { nextReminder } from '@perennial/domain/contract/other-clause/reminder';
import { sharesOfYear } from '@perennial/domain/contract/payment/shares';
import type { ContractDraft, OtherClause, PaymentShare } from '@perennial/domain/contract/rules';
import { writableFile } from '@perennial/domain/contract/writable';
import type { FieldFault } from '@perennial/domain/errors';
import type { ObligationsClause } from '@perennial/domain/obligation/rules';
import { addDays, addMonths, daysIn, earlier, includes } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import type { AnnualReport, RenewalOption } from '../rules.ts';
import { renewedTitle } from './renewed-title.ts';
import { carriedOver, underScenario } from './scenario.ts';

/** `termsOn`: the day whose SLA carries on if nothing is changed. */
export const nextYearOf = (term: DateRange, year: DateRange) => {
  const from = addDays(year.to, 1);
  const [to, isAmendment] = [addDays(addMonths(from, 12), -1), from <= term.to];
  return {
    from,
    to: isAmendment ? earlier(to, term.to) : to,
    isAmendment,
    termsOn: isAmendment ? from : year.to,
  };
};

/** A fraction of a minor unit is dropped. */
export const feeWith = (fee: number, changePct: number): number =>
  Number((BigInt(fee) * BigInt(100_000 + Math.round(changePct * 1_000))) / 100_000n);

/** The dates of the last year repeat. */
const everyYear = ({ schedule = {}, ...rest }: ObligationsClause, year: DateRange): ObligationsClause => {
  const repeated = Object.entries(schedule).map(([kind, { dates = [], ...clause }]) => {
    const days = dates
      .filter((date) => date.length === 5 || includes(year, date))
      .map((date) => date.slice(-5).replace('02-29', '02-28'));
    return [kind, days.length === 0 ? clause : { ...clause, dates: [...new Set(days)] }];
  });
  return { ...rest, schedule: Object.fromEntries(repeated) };
};

/** The shares of the last year repeat, as long after the start as they were. */
const movedShares = (current: ContractDraft, year: DateRange, from: string): PaymentShare[] => {
  const isWholeYear = addMonths(year.from, 12) === from;
  return sharesOfYear(current, year).map(({ on, milliPct }) => ({
    on: isWholeYear ? addMonths(on, 12) : addDays(on, daysIn(year)),
    milliPct,
  }));
};

/** A repeating reminder keeps its rhythm. A single one comes a year later, unless that is before the new term. */
const movedClause = ({ reminder, ...clause }: OtherClause, from: string): OtherClause => {
  const on = reminder && nextReminder(reminder.every ? reminder : { on: addMonths(reminder.on, 12) }, from);
  return on ? { ...clause, reminder: { ...reminder, on } } : clause;
};

const renewed = (current: ContractDraft, year: DateRange, { from, to }: DateRange): ContractDraft => {
  const { id, title, titleZh, obligations, otherClauses } = current;
  const [was, next] = [current.from.slice(0, 4), from.slice(0, 4)];
  // The successor of a short term, or of one named after its last year, would otherwise get the same id.
  const suffix = was === next || id.endsWith(next) ? from : next;
  return {
    ...carriedOver(current, year.to, { from, to }),
    from,
    to,
    id: `${id.replace(/-?20\d\d(-\d\d-\d\d)?$/, '').slice(0, 52)}-${suffix}`,
    ...(title !== undefined && { title: renewedTitle(title, current, { from, to }) }),
    ...(titleZh !== undefined && { titleZh: renewedTitle(titleZh, current, { from, to }) }),
    ...(obligations && { obligations: everyYear(obligations, year) }),
    paymentSchedule: movedShares(current, year, from),
    ...(otherClauses && { otherClauses: otherClauses.map((clause) => movedClause(clause, from)) }),
  };
};

/** The file to apply, and what would be wrong with it. */
export const draftContract = (
  current: ContractDraft,
  { year, renewal }: Pick<AnnualReport, 'year'> & { renewal: DateRange & { isAmendment: boolean } },
  { scenario, fee }: Pick<RenewalOption, 'scenario' | 'fee'>,
): { file: Record<string, unknown>; errors: FieldFault[] } => {
  const changed = underScenario(current, scenario);
  const {
    phases = [],
    paymentSchedule = [],
    annualFee,
    ...next
  } = renewal.isAmendment ? changed : renewed(changed, year, renewal);
  const file = writableFile({
    ...next,
    ...(phases.length > 0 && { phases }),
    ...(paymentSchedule.length > 0 && { paymentSchedule }),
    ...(annualFee && { annualFee: { ...annualFee, amount: fee ?? annualFee.amount } }),
  });
  const checked = checkContract(file);
  return { file, errors: 'errors' in checked ? checked.errors : [] };
};
