/** The clauses of a new contract: those of the customer's previous contract, or of a plan. */

import { movedToTerm } from '@perennial/domain/contracts/contract/carry-over';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { yearRangesOf } from '@perennial/domain/contracts/contract/years';
import type { PlanTerms } from '@perennial/domain/customers/service-plan/rules';
import type { DateRange } from '@perennial/domain/time/rules';
import { msg } from '@perennial/messages/message';
import { historyOf } from '@perennial/store/contracts/contract/history';
import { withPlanClauses } from '../../service-plan/actions/clauses.ts';
import { clausesWithoutPlan, withStatedTerms } from '../../service-plan/actions/stated-terms.ts';
import type { ServicePlan } from '../../service-plan/records.ts';
import type { CustomerOrigin, ImportedTerms } from '../records.ts';
import type { Planning } from './planning.ts';

export type Predecessor = {
  draft: ContractDraft;
  plan: string | undefined;
  isConfirmed: boolean | undefined;
};

type NewContract = { cell: string; terms: ImportedTerms & DateRange; plan: ServicePlan | undefined };

/** As at the end of its term, with this import's corrections. */
const lastDraft = async ({ store, scope, changes }: Planning, contract: Contract): Promise<ContractDraft> => {
  const { id } = contract;
  const planned = [changes, ...changes.amendments]
    .flatMap(({ contracts }) => contracts)
    .find((one) => one.contract.id === id);
  if (planned?.draft) return planned.draft;
  const { version, ...stored } = (await historyOf(store.contracts, scope, id)).at(-1)?.contract ?? contract;
  return (await store.contracts.draft(scope, id, version)) ?? stored;
};

/** The contract for the row's sites that ended last. Undefined if two ended on that day. */
export const findPredecessor = async (
  planning: Planning,
  { from, sites }: { from: string; sites: string[] },
  contracts: Contract[],
  origin: CustomerOrigin,
): Promise<Predecessor | undefined> => {
  const [last, second] = contracts
    .filter((one) => one.to <= from)
    .filter((one) => !one.sites || sites.length === 0 || one.sites.some((id) => sites.includes(id)))
    .sort((a, b) => b.to.localeCompare(a.to));
  if (!last || last.to === second?.to) return undefined;
  const { plan, isConfirmed } = origin.contracts.find(({ id }) => id === last.id) ?? {};
  return { draft: await lastDraft(planning, last), plan, isConfirmed };
};

const continued = ({ note }: Planning, { cell, terms }: NewContract, draft: ContractDraft): PlanTerms => {
  const { id, instalments = 'year' } = draft;
  const {
    phases = [],
    paymentSchedule = [],
    ...next
  } = movedToTerm(draft, yearRangesOf(draft).at(-1) ?? draft, terms);
  const file = writableFile({ ...next, ...(phases.length > 0 && { phases }) });
  note(cell, msg('workbook.termsContinued', { id }));
  if (paymentSchedule.length === 0) return file;
  if (
    terms.annualFee &&
    (terms.instalments ?? instalments) === instalments &&
    yearRangesOf(terms).length === 1
  )
    return { ...file, paymentSchedule };
  note(cell, msg('workbook.scheduleNotContinued', { id }));
  return file;
};

export const clausesFor = (
  planning: Planning,
  wanted: NewContract,
  predecessor: Predecessor | undefined,
): { clauses: PlanTerms; plan?: string; isConfirmed?: boolean } => {
  const { note, chosenPlan, standard, includes } = planning;
  const named = wanted.plan ?? chosenPlan;
  if (predecessor && (!named || named.id === predecessor.plan)) {
    const { draft, ...origin } = predecessor;
    const file = continued(planning, wanted, draft);
    // The plan may have changed since. Clauses agreed with this customer stay.
    if (named) return { ...origin, clauses: withPlanClauses(file, named, named).file };
    return {
      ...origin,
      clauses: isEntered(draft, 'services')
        ? file
        : withStatedTerms(file, draft.unentered ?? [], { standard, includes }),
    };
  }
  if (!named) return { clauses: clausesWithoutPlan(standard, includes), isConfirmed: true };
  const { id, name, nameZh = name, terms, earlier } = named;
  // The sheet's 金牌 is the vendor's own product, which the built-in plan of that name need not describe.
  if (!wanted.plan) note(wanted.cell, msg('workbook.noPlan', { name, nameZh }));
  else if (earlier.length === 0 && (id === 'standard' || id === 'gold'))
    note(wanted.cell, msg('workbook.builtInPlan', { name, nameZh }));
  if (predecessor) note(wanted.cell, msg('workbook.termsNotContinued', { id: predecessor.draft.id }));
  return { clauses: terms, plan: id, isConfirmed: !wanted.plan };
};
