/** Next year's term, fee and contract. */

import { movedToTerm } from '@perennial/domain/contract/carry-over';
import { checkContract } from '@perennial/domain/contract/check';
import type { ContractDraft } from '@perennial/domain/contract/rules';
import { writableFile } from '@perennial/domain/contract/writable';
import type { FieldFault } from '@perennial/domain/errors';
import { addDays, addMonths, earlier } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import type { AnnualReport, RenewalOption } from '../rules.ts';
import { renewedTitle } from './renewed-title.ts';
import { underScenario } from './scenario.ts';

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

const renewed = (current: ContractDraft, year: DateRange, { from, to }: DateRange): ContractDraft => {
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
