import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../errors.ts';
import { faultsOf } from '../../input/faults.ts';
import { duplicateFaults, pairFaults } from '../../input/pairs.ts';
import { itemsOf, memberOf, salvage } from '../../input/salvage.ts';
import { availabilityClock } from '../../prevention/availability/rules.ts';
import { obligationFaults } from '../obligation/clause.ts';
import { counterpartFaults } from './counterpart/check.ts';
import { creditFaults } from './credit/check.ts';
import { feeAdjustmentFaults } from './fee-adjustment/check.ts';
import { contractFile } from './file/schema.ts';
import { clockNamesIn, fourthLevelFaults, levelFaults } from './level/check.ts';
import { contractOf } from './normalize.ts';
import { paymentScheduleFaults } from './payment/check.ts';
import { phaseFaults } from './phase/check.ts';
import type { ContractDraft } from './rules.ts';
import { serviceFaults } from './service/check.ts';

export type ContractCheck = { contract: ContractDraft } | { errors: FieldFault[] };

const fields = contractFile.partial();

const faultsAcross = (value: unknown): FieldFault[] => {
  const top = salvage(fields, value);
  if (!top) return [];
  const { from, to, paymentSchedule, otherClauses = [] } = top.fields;
  const term = from && to && from <= to ? { from, to } : undefined;
  const [levels, phases] = [memberOf(value, 'levels'), memberOf(value, 'phases')];
  const clocks = [levels, ...itemsOf(phases).map((phase) => memberOf(phase, 'levels'))].flatMap(clockNamesIn);
  return [
    ...(from !== undefined && to !== undefined && to < from
      ? [{ path: '/to', code: 'order', ...msg('input.notBeforeFrom') }]
      : []),
    ...pairFaults(top.given, '', 'autoCloseAfter', '120h', 'exactly one'),
    ...pairFaults(top.given, '', 'reopenWithin', '336h', 'exactly one'),
    ...levelFaults(levels, '/levels'),
    ...fourthLevelFaults(value),
    ...phaseFaults(phases, { from, to }),
    ...serviceFaults(memberOf(value, 'services')),
    ...creditFaults(memberOf(value, 'credits'), {
      hasFee: top.given.has('annualFee'),
      target: top.fields.availability?.target,
      clocks: [...new Set([...clocks, ...(top.given.has('availability') ? [availabilityClock] : [])])],
    }),
    ...feeAdjustmentFaults(memberOf(value, 'feeAdjustment'), top.given.has('annualFee')),
    ...counterpartFaults(memberOf(value, 'counterparts')),
    ...obligationFaults(value, term),
    ...paymentScheduleFaults(paymentSchedule, term, top.given.has('annualFee')),
    ...duplicateFaults(
      otherClauses.map(({ title }) => title),
      (i) => `/otherClauses/${i}/title`,
      (title) => msg('contract.duplicateTitle', { title }),
    ),
  ];
};

/**
 * A contract file, already parsed from JSON or YAML: its stored form, or all of its faults at once, each with the JSON
 * pointer of the field, a stable code and the remedy in words.
 */
export const checkContract = (value: unknown): ContractCheck => {
  const parsed = contractFile.safeParse(value, { reportInput: true });
  const across = faultsAcross(value);
  if (parsed.success && across.length === 0) return { contract: contractOf(parsed.data) };
  return { errors: [...(parsed.success ? [] : faultsOf(parsed.error)), ...across] };
};

export const contractFaults = (value: unknown): FieldFault[] => {
  const checked = checkContract(value);
  return 'errors' in checked ? checked.errors : [];
};
