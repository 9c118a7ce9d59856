/** Finds the stored contract of each one in a workbook, and plans its terms and payments. */

import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Customer, Site } from '@perennial/domain/customers/register/schema';
import { daysIn, earlier, includes, later } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { historyOf } from '@perennial/store/contracts/contract/history';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import { planNamed } from '../../service-plan/actions/plans.ts';
import type { ImportedContract } from '../api/responses.ts';
import type { ContractOrigin, CustomerOrigin } from '../records.ts';
import { bothAre, isSame, pairUp } from './compare.ts';
import type { Account } from './difference.ts';
import { planOpening } from './plan-opening.ts';
import { planPayments } from './plan-payments.ts';
import { correctContract, createContract } from './plan-terms.ts';
import { type CustomerEntry, isCorrection, type Planning } from './planning.ts';
import { findPredecessor } from './predecessor.ts';
import { type ContractEntry, overlaps, sitesOf } from './read-contracts.ts';
import { readInvoiced } from './read-invoiced.ts';
import { readPaid, wholeFee } from './read-money.ts';
import { readLastDay } from './read-status.ts';

/** With the term that the last import gave it. */
type Known = Pick<Contract, 'from' | 'to' | 'sites'> & {
  contract: Contract;
  base: ContractOrigin | undefined;
};

/** Neither their numbers nor their sites tell them apart. */
const mayBeSame = ({ sites, number }: ContractEntry, known: Known): boolean =>
  (!number || number === (known.base?.number ?? number)) &&
  (!sites || !known.sites || sites.some((id) => known.sites?.includes(id)));

const nameOf = ({ from, to }: Pick<Contract, 'from' | 'to'>, number = ''): string =>
  `${number} ${from} – ${to}`.trim();

const matchContracts = (
  planning: Planning,
  wanted: ContractEntry[],
  known: Known[],
): Map<ContractEntry, Known> =>
  pairUp(wanted, known, [
    (a, b) => bothAre(a.number, b.base?.number) && a.from === b.from,
    (a, b) =>
      mayBeSame(a, b) && a.from === b.from && a.to === b.to && isSame(a.annualFee, b.base?.terms?.annualFee),
    (a, b) => mayBeSame(a, b) && (a.from === b.from || a.to === b.to),
    (a, b) =>
      mayBeSame(a, b) &&
      overlaps(a, b.contract) &&
      daysIn({ from: later(a.from, b.contract.from), to: earlier(a.to, b.contract.to) }) > daysIn(a) / 2,
    // A mistyped year looks just like a renewal that has replaced the old row.
    (a, b) =>
      b.base?.terms !== undefined &&
      isCorrection(
        planning,
        a.rows[0].cell('from', 'to', 'term'),
        nameOf(a, a.number),
        nameOf(b, b.base.number),
      ),
  ]);

const planOf = ({ plans, fail }: Planning, { plan: text, rows }: ContractEntry) => {
  if (text === undefined) return undefined;
  const names = plans.map(({ name, nameZh }) => (nameZh ? `${nameZh} (${name})` : name));
  return (
    planNamed(plans, text) ??
    fail(rows[0].cell('plan'), msg('servicePlan.unknown', { text, plans: names }), 'unknown')
  );
};

const summaryOf = (
  contract: Contract,
  { plan, opening, payments = [], sums }: ContractOrigin,
): ImportedContract => {
  const { id, from, to, annualFee } = contract;
  const sum =
    opening && 'paid' in opening
      ? { paid: payments.reduce((total, { amount }) => total + amount, opening.paid) }
      : opening;
  return {
    id,
    from,
    to,
    plan,
    currency: currencyOf(contract),
    annualFee: annualFee?.amount,
    ...sum,
    ...sums,
  };
};

const planMoney = async (
  planning: Planning,
  { rows }: ContractEntry,
  account: Account & { stored: Contract; isNew: boolean },
  origin: ContractOrigin,
): Promise<void> => {
  const { contract, isNew } = account;
  const [row] = rows;
  const paid = readPaid(rows, account, planning);
  const taken = paid && (await planPayments(planning, paid, account.stored, origin, isNew));
  if (!paid && contract.annualFee && isNew) planning.note(row.cell('paid'), msg('workbook.nothingPaid'));
  // A file that no longer shows the difference takes the discount back. One that cannot show it does not.
  const isCompared =
    paid &&
    contract.annualFee &&
    rows.some(({ values }) => values.unpaid ?? values.balance ?? values.paidState);
  if (isCompared) origin.difference = paid.difference;
  const discount = paid?.discount ?? (isCompared && origin.sums?.discount ? 0 : undefined);
  const invoiced = readInvoiced(rows, wholeFee(contract), currencyOf(account.stored), planning);
  if (paid || invoiced !== undefined)
    await planOpening(planning, { row, sums: { discount, invoiced }, taken, isNew }, account.stored, origin);
};

export const planContracts = async (
  planning: Planning,
  entry: CustomerEntry,
  customer: Customer,
  sites: Map<string, Site>,
  origin: CustomerOrigin,
): Promise<ImportedContract[]> => {
  const { note, today } = planning;
  const known = (planning.contracts.get(customer.id) ?? []).map((contract): Known => {
    const base = origin.contracts.find(({ id }) => id === contract.id);
    const { from = contract.from, to = contract.to } = base?.terms ?? {};
    return { contract, base, from, to, sites: contract.sites };
  });
  const idsOf = (names: string[]): string[] => names.flatMap((name) => sites.get(nameKey(name))?.id ?? []);
  const entries = entry.contracts.map((one) => ({
    ...one,
    sites: one.sites && idsOf(one.sites),
  }));
  const pairs = matchContracts(planning, entries, known);
  const summaries = new Map<ContractEntry, ImportedContract>();
  const current = new Map(known.map(({ contract }) => [contract.id, contract]));
  // Oldest first, because a contract may continue another in the same file.
  for (const one of entries.toSorted((a, b) => a.from.localeCompare(b.from))) {
    const {
      to,
      annualFee,
      instalments,
      rows: [row],
    } = one;
    const old = pairs.get(one);
    const from = one.isStartAssumed && old?.to === to ? old.from : one.from;
    const lastDay = readLastDay({ ...one, from }, planning, old?.base?.endedOn);
    if (!lastDay) continue;
    const wanted = {
      row,
      customer,
      plan: planOf(planning, one),
      terms: { from, to: lastDay, annualFee, instalments, sites: one.sites },
    };
    const base: ContractOrigin = old?.base ?? {
      id: old?.contract.id ?? planning.newId.contract(`${customer.id} ${from.slice(0, 4)}`),
    };
    if (!old?.base) origin.contracts.push(base);
    if (
      old &&
      one.number &&
      one.number !== base.number &&
      !`${old.contract.title} ${old.contract.titleZh}`.includes(one.number)
    )
      note(row.cell('number'), msg('workbook.titleKept'), 'kept');
    base.number = one.number ?? base.number;
    base.endedOn = lastDay < to ? lastDay : undefined;
    const contract = old
      ? await correctContract(planning, wanted, base, old.contract)
      : await createContract(
          planning,
          wanted,
          base,
          await findPredecessor(
            planning,
            { from, sites: idsOf(sitesOf(one)) },
            [...current.values()],
            origin,
          ),
        );
    if (!contract) continue;
    // A tax that was added in mid-term is not part of what the file calls paid.
    const [first] =
      contract === old?.contract
        ? await historyOf(planning.store.contracts, planning.scope, contract.id)
        : [];
    const written = { ...(first?.contract ?? contract), from, to, annualFee };
    await planMoney(
      planning,
      one,
      {
        contract: written,
        stored: contract,
        customer: customer.name,
        lastDay,
        answered: base.difference,
        isNew: !old,
      },
      base,
    );
    summaries.set(one, summaryOf(contract, base));
    current.set(contract.id, contract);
  }
  if (![...current.values()].some((term) => includes(term, today)))
    note(entry.cell, msg('workbook.notInForce'));
  return entries.flatMap((one) => summaries.get(one) ?? []);
};
