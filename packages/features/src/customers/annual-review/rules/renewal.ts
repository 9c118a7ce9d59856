/** Next year's term, fee and contract. */

import { checkContract } from '@perennial/domain/contracts/contract/check';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { withEntered } from '@perennial/domain/contracts/contract/entered';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { FieldFault } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { addDays, addMonths, earlier } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { fileOf, renewed } from '../../renewal/rules/next-contract.ts';
import type { AnnualReport, RenewalOption, ReviewInput } from '../rules.ts';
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

/** The first option keeps the SLA. It is offered only at a fee that the vendor has stated, or asked for. */
export const offersCurrent = ({ offerCurrent, nextFee }: ReviewInput): boolean =>
  offerCurrent ?? nextFee !== undefined;

/** Targets that the customer accepts are agreed, even if the old ones were only the vendor's own. */
export const withScenario = (current: ContractDraft, scenario: RenewalOption['scenario']): ContractDraft => {
  const scaled = underScenario(current, scenario);
  return canonicalText(scaled.levels) === canonicalText(current.levels) ? scaled : withEntered(scaled, 'sla');
};

/** The file to apply, and what would be wrong with it. */
export const draftContract = (
  current: ContractDraft,
  { year, renewal }: Pick<AnnualReport, 'year'> & { renewal: DateRange & { isAmendment: boolean } },
  { scenario, fee }: Pick<RenewalOption, 'scenario' | 'fee'>,
): { file: Record<string, unknown>; errors: FieldFault[] } => {
  const changed = withScenario(current, scenario);
  const next = renewal.isAmendment ? changed : renewed(changed, renewal, year);
  const file = fileOf({
    ...next,
    ...(fee !== undefined && { annualFee: { currency: currencyOf(next), amount: fee } }),
  });
  const checked = checkContract(file);
  return { file, errors: 'errors' in checked ? checked.errors : [] };
};
