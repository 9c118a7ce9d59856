/** Creates a contract from its row and plan, or corrects an existing one from its start. */

import { checkContract } from '@perennial/domain/contracts/contract/check';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { pinCalendars } from '@perennial/domain/contracts/contract/pin';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { standardHead } from '@perennial/domain/contracts/contract/standard';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { yearRangesOf } from '@perennial/domain/contracts/contract/years';
import type { Customer } from '@perennial/domain/customers/register/schema';
import type { PlanTerms } from '@perennial/domain/customers/service-plan/rules';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { historyOf } from '@perennial/store/contracts/contract/history';
import { fieldChanges } from '@perennial/store/customers/register/changes-of';
import { planContract, runOf } from '../../../contracts/contract/api/index.ts';
import { withPlanClauses } from '../../service-plan/actions/clauses.ts';
import { withStatedTerms } from '../../service-plan/actions/stated-terms.ts';
import type { ServicePlan } from '../../service-plan/records.ts';
import type { ContractOrigin, ImportedTerms } from '../records.ts';
import type { Column } from './columns.ts';
import { isSame } from './compare.ts';
import { mergeFields, type Planning } from './planning.ts';
import { clausesFor, type Predecessor } from './predecessor.ts';
import type { Row } from './read.ts';
import { askIfSmall } from './read-money.ts';

export type Wanted = {
  row: Row;
  terms: ImportedTerms & { from: string; to: string };
  plan: ServicePlan | undefined;
  customer: Customer;
};

const columnsOf: Record<keyof ImportedTerms, Column[]> = {
  from: ['from', 'term', 'to'],
  to: ['to', 'term', 'from'],
  annualFee: ['fee', 'total'],
  instalments: ['instalments'],
  sites: ['site'],
};

const refuse = ({ fail }: Planning, { row }: Wanted, errors: FieldFault[]): undefined => {
  for (const { path, code, ...cause } of errors)
    fail(row.cell(), msg('workbook.badContract', { path, cause }), code);
};

/** `basedOn` is the newest version, or 0. */
const planVersion = async (planning: Planning, wanted: Wanted, file: object, basedOn: number) => {
  const { store, scope, reason, now } = planning;
  const checked = checkContract(JSON.parse(JSON.stringify(file)));
  if ('errors' in checked) return refuse(planning, wanted, checked.errors);
  const draft = checked.contract;
  const pinned = pinCalendars(draft, planning.versionOf);
  if ('errors' in pinned) return refuse(planning, wanted, pinned.errors);
  // A customer without contracts has no tickets to recalculate, and has signed no renewal.
  if (!planning.contracts.has(draft.customer)) return { draft, contract: { ...pinned.contract, version: 1 } };
  try {
    const plan = await planContract(
      store,
      scope,
      { draft, ...pinned },
      { effectiveFrom: draft.from, basedOn, asWritten: true, reason, now },
    );
    return {
      draft,
      contract: plan.contract,
      concession: plan.concession,
      worse: plan.worse,
      run: runOf(plan),
    };
  } catch (error) {
    if (error instanceof DomainError && error.details.errors)
      return refuse(planning, wanted, error.details.errors);
    throw error;
  }
};

export const createContract = async (
  planning: Planning,
  wanted: Wanted,
  origin: ContractOrigin,
  predecessor: Predecessor | undefined,
): Promise<Contract | undefined> => {
  const { row, terms, customer } = wanted;
  const { clauses, ...source } = clausesFor(planning, { ...wanted, cell: row.cell('plan') }, predecessor);
  if (!terms.annualFee) planning.note(row.cell('fee', 'total'), msg('workbook.noFee'));
  askIfSmall(row, terms.annualFee, planning);
  const customerName = [customer.name, terms.sites && row.values.site, origin.number]
    .filter(Boolean)
    .join(' ');
  const head = standardHead({
    customer: customer.id,
    customerName,
    from: terms.from,
    timeZone: predecessor?.draft.timeZone ?? planning.timeZone,
  });
  const file = {
    ...clauses,
    ...head,
    ...terms,
    id: origin.id,
    instalments: terms.instalments ?? clauses.instalments,
  };
  const planned = await planVersion(planning, wanted, file, 0);
  if (!planned) return undefined;
  const { contract, draft } = planned;
  planning.changes.contracts.push({ contract, draft, effectiveFrom: startOf(contract) });
  if (!isEntered(contract, 'services')) planning.note('', msg('workbook.includes'), 'includes');
  Object.assign(origin, { ...source, terms: { ...terms, instalments: contract.instalments } });
  return contract;
};

const shownTerms = ({ from, to, annualFee, instalments, sites }: Contract, plan: string | undefined) => ({
  from,
  to,
  instalments,
  sites,
  plan,
  annualFee: annualFee && amountText(annualFee.amount, annualFee.currency, 'zh-CN'),
});

/** The customer's name and the first year are part of the titles. */
const retitled = (old: Contract, { customer, terms }: Wanted, formerName: string) => {
  const corrected = (title?: string) =>
    title?.startsWith(formerName)
      ? customer.name +
        title.slice(formerName.length).replace(` ${old.from.slice(0, 4)}`, ` ${terms.from.slice(0, 4)}`)
      : title;
  return { title: corrected(old.title), titleZh: corrected(old.titleZh) };
};

/** For a single year, a lump sum is the yearly instalment, so it is no reason for an amendment. */
const isSameBilling = (terms: Wanted['terms'], { instalments = 'year' }: Contract): boolean =>
  terms.instalments === 'once' && instalments === 'year' && yearRangesOf(terms).length === 1;

/** The plan of an existing contract after the import, and how its clauses change. */
const clauseChange = (
  { plans, standard, includes, note }: Planning,
  { plan, row }: Wanted,
  origin: ContractOrigin,
  old: Contract,
): { plan?: string; change?: (file: PlanTerms) => PlanTerms } => {
  if (!isEntered(old, 'services') && (plan || includes))
    return {
      plan: plan?.id,
      change: (file) =>
        withStatedTerms(file, old.unentered ?? [], plan ? { standard, plan } : { standard, includes }),
    };
  const former = plans.find((one) => one.id === origin.plan);
  if (plan && !former) note(row.cell('plan'), msg('workbook.ownTerms'), 'kept');
  if (!plan || !former || plan.id === former.id) return { plan: former?.id };
  return { plan: plan.id, change: (file) => withPlanClauses(file, former, plan).file };
};

/** Returns the contract as it is after the import. */
export const correctContract = async (
  planning: Planning,
  wanted: Wanted,
  origin: ContractOrigin,
  old: Contract,
): Promise<Contract> => {
  const { store, scope, note } = planning;
  const { row, terms, customer } = wanted;
  const { version, ...stored } = old;
  const { id } = old;
  const { taken, base } = mergeFields<ImportedTerms>(
    planning,
    {
      base: origin.terms ?? {},
      file: isSameBilling(terms, old) ? { ...terms, instalments: undefined } : terms,
      current: old,
    },
    (field) => row.cell(...columnsOf[field]),
  );
  askIfSmall(row, taken.annualFee, planning);
  const { change, plan: nextPlan } = clauseChange(planning, wanted, origin, old);
  const formerName = planning.customers.find((one) => one.id === customer.id)?.name ?? customer.name;
  const titles = retitled(old, { ...wanted, terms: { ...terms, from: taken.from ?? old.from } }, formerName);
  if (Object.keys(taken).length === 0 && !change && titles.title === old.title) {
    origin.terms = base;
    return old;
  }

  const newest = (await store.contracts.draft(scope, id, version)) ?? stored;
  const history = await historyOf(store.contracts, scope, id);
  const drafts = await Promise.all(
    history.map(({ contract }) => store.contracts.draft(scope, id, contract.version)),
  );
  // A correction from the start would back-date the amendment too, or be overridden by it.
  if (!drafts.every((draft) => isSame(draft, newest)))
    return note(row.cell(), msg('workbook.amendedSince', { id }), 'kept') ?? old;
  const file = change?.(writableFile(newest)) ?? writableFile(newest);
  const planned = await planVersion(planning, wanted, { ...file, ...titles, ...taken }, version);
  if (!planned) return old;
  const { contract, draft, concession, worse, run } = planned;
  if (concession) {
    const pending = await store.concessions.list(scope, { contract: id, state: 'pending' });
    const isWaiting = pending.some(({ kind }) => kind === 'amendment');
    if (!isWaiting) planning.concessions.push(concession);
    note(
      row.cell(),
      msg(isWaiting ? 'workbook.signaturePending' : 'workbook.needsSignature', { id }),
      'signature',
    );
    return old;
  }

  planning.shown.push(
    ...fieldChanges(shownTerms(old, origin.plan), shownTerms(contract, nextPlan)).map((change) => ({
      id,
      ...change,
    })),
  );
  Object.assign(origin, { plan: nextPlan, terms: base });
  if (contract.version === version) return old;
  // An earlier version stays in force from its own instant, unless a newer one has the same.
  const instants = history
    .filter((one) => one.contract.version > 1 || one.since < startOf(contract))
    .map(({ since }) => since);
  const starts = instants.some((since) => since <= startOf(contract))
    ? instants
    : [startOf(contract), ...instants];
  // A typo that the customer has never seen, in a contract that nothing has used, is no news for the owner.
  const notifies = !customer.notificationsHeld || (await store.concessions.hasPast(scope, old));
  const contracts = starts.toReversed().map((effectiveFrom, i) => ({
    contract: { ...contract, version: contract.version + i },
    draft,
    effectiveFrom,
    ...(notifies && i === 0 && { worse }),
  }));
  planning.changes.amendments.push({ contracts, run });
  return contract;
};
