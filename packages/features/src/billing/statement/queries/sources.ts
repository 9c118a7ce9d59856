/** Reads the records that move a customer's balance. */

import { totalOf } from '@perennial/domain/billing/ledger/rules';
import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { reportedState } from '@perennial/domain/contracts/credit/dispute';
import { isCredited } from '@perennial/domain/contracts/quarterly-report/evidence';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, earlier } from '@perennial/domain/time/dates';
import { endOf } from '@perennial/store/contracts/contract/effective';
import { historyOf, type VersionInForce } from '@perennial/store/contracts/contract/history';
import { successorOf } from '@perennial/store/contracts/contract/successor';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import type { Charge } from '@perennial/store/contracts/entitlement/port';
import { useAt } from '@perennial/store/contracts/entitlement/use-of';
import { everyItem } from '@perennial/store/every-item';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { allRecordTypes } from '../../../record-types.ts';
import type { Store } from '../../../store.ts';
import type { StatementLine } from '../model.ts';
import type { AccountItem, Payment } from '../records.ts';
import { goesToNextFee, isCarried } from '../rules/carried.ts';
import type { Versions } from '../rules/fees.ts';
import type { Sources } from '../rules/postings.ts';
import { transferId } from '../rules/transfer.ts';
import { confirmedDebts } from './confirmed-debts.ts';
import type { ContractFacts } from './ledgers.ts';

type Detail = Pick<StatementLine, 'state' | 'reference' | 'reversedOn' | 'isPrice' | 'use'>;

/** `details`: what a statement says about an entry besides its amount, by the entry's id. Overage adds its date. */
export type DetailedSources = Sources & { details: Map<string, Detail> };

type Carry = { from: Contract; to: Contract; amount: number };

/** The console's pages, by the prefix of a number. Other records are at their type's path. */
const pages: Record<string, string> = {
  'T-': '/tickets/',
  'M-': '/migrations/',
  'U-': '/upgrades/',
  'TS-': '/training/sessions/',
  'HT-': '/training?tab=sessions#',
  'DR-': '/prevention?tab=drills&id=',
  'SR-': '/prevention?tab=reviews&id=',
};

const linkOf = (subject: string): string => {
  const [no, prefix] = /^([A-Z]+-)\d+/.exec(subject) ?? [];
  if (!prefix) return subject.replace(/^regulation\//, '/regulations/');
  return `${pages[prefix] ?? `/${allRecordTypes.find(([, type]) => type.prefix === prefix)?.[1].path}/`}${no}`;
};

const creditLink = ({ ticket, credit }: CreditRecord): string => {
  const { site, period } = credit.evidence.find((one) => one.kind === 'breach') ?? {};
  return site ? `/prevention?tab=availability&site=${site}&period=${period}` : linkOf(ticket);
};

/** The credits of a contract's last year that go to its successor. Those of earlier years stay in the running balance. */
const carriedFrom = async (
  store: Store,
  scope: Scope,
  from: Contract,
  all: readonly Contract[],
  credits: readonly CreditRecord[],
): Promise<Carry[]> => {
  const agreed = credits.filter(({ contract, credit }) => contract === from.id && isCarried(credit));
  if (agreed.length === 0 || !successorOf(from, all)) return [];
  const [renewal] = (await store.annualReviews.list(scope, { contract: from.id, state: 'accepted' })).items;
  const to = successorOf(from, all, renewal?.draft?.id);
  if (!to || currencyOf(to) !== currencyOf(from)) return [];
  const { startsAt } = periodOn({ ...from, periods: 'contract' }, 'year', from.to);
  const carried = agreed.filter(
    ({ credit, currency }) => credit.dueAt >= startsAt && currency === currencyOf(to),
  );
  return [{ from, to, amount: totalOf(carried.map(({ credit }) => credit)) }];
};

const carriedPostings = (contract: Contract, { from, to, amount }: Carry): Sources['credits'] => {
  const other = from === contract ? to : from;
  const common = {
    id: `carried/${other.id}`,
    kind: 'carried',
    currency: currencyOf(to),
    about: other.id,
    link: `/statements/${other.id}`,
  } as const;
  if (from === contract) return [{ ...common, date: from.to, amount }];
  return to === contract ? [{ ...common, date: to.from, amount: -amount }] : [];
};

/** An amendment applies to the whole day on which it takes effect. */
const versionsFrom = (history: readonly VersionInForce[], newest: Contract): Versions => {
  const [{ contract: first = newest } = {}, ...rest] = history;
  return [
    { since: first.from, contract: first },
    ...rest.map(({ since, contract }) => ({ since: dateAt(contract.timeZone, since), contract })),
  ];
};

export const versionsOf = async (store: Store, scope: Scope, newest: Contract): Promise<Versions> =>
  versionsFrom(await historyOf(store.contracts, scope, newest.id), newest);

/** Of one customer. */
type Records = { credits: CreditRecord[]; payments: Payment[]; items: AccountItem[] };

const useOf = ({ written }: ContractFacts, charge: Charge): StatementLine['use'] => {
  const { service, unit, version, countsAt, units, billed, rate = 0 } = charge;
  const terms = written.get(version);
  const clause = terms?.services?.[service];
  const limit = terms && clause && useAt(terms, service, clause, countsAt).counter.limit;
  const shown = (amount: number): number => amount / (unit === 'hours' ? hourMs : 1);
  return { unit, rate, included: shown(limit ?? 0), used: shown(units), billed: shown(billed) };
};

const ofContract = (
  facts: ContractFacts,
  records: Records,
  carries: readonly Carry[],
  now: number,
): DetailedSources => {
  const { contract, history, enteredAt, opening, charges } = facts;
  const { id, timeZone } = contract;
  const isOwn = (record: { contract: string }): boolean => record.contract === id;
  const [credits, items] = [records.credits.filter(isOwn), records.items.filter(isOwn)];
  const bookedOn = (at: number): string => earlier(dateAt(timeZone, at), contract.to);
  const details = new Map<string, Detail>();
  for (const { no, reference, reversedOn } of records.payments)
    for (const entry of [no, transferId(no)]) details.set(entry, { reference, reversedOn });
  for (const { no, reference, reversedOn, work } of items)
    details.set(no, { reference, reversedOn, ...(work && { isPrice: true }) });
  // A day on which the work is charged again has only the difference, which its last state explains.
  for (const charge of charges.filter(({ amount }) => amount > 0))
    details.set(`overage/${charge.subject} ${bookedOn(charge.at)}`, { use: useOf(facts, charge) });
  for (const { id: credited, credit } of credits) {
    const state = reportedState(credit);
    details.set(`credit/${credited}`, {
      state: state === 'applied' && goesToNextFee(credit) ? 'nextFee' : state,
    });
  }
  return {
    contract,
    today: dateAt(timeZone, now),
    versions: versionsFrom(history, contract),
    enteredAt,
    opening,
    payments: records.payments.filter(isOwn),
    items,
    details,
    overage: charges.map(({ subject, service, at, amount }) => ({
      id: `overage/${subject}`,
      kind: 'overage',
      date: bookedOn(at),
      amount,
      about: subject,
      service,
      link: linkOf(subject),
    })),
    credits: [
      ...credits
        .filter(({ credit }) => isCredited(credit))
        .map((record) => ({
          id: `credit/${record.id}`,
          kind: 'credit' as const,
          currency: record.currency,
          date: bookedOn(record.credit.dueAt),
          amount: -record.credit.amount,
          about: record.ticket,
          link: creditLink(record),
        })),
      ...carries.flatMap((carry) => carriedPostings(contract, carry)),
    ],
  };
};

const byCustomer = <T extends { customer: string }>(all: readonly T[]): Map<string, T[]> =>
  Map.groupBy(all, ({ customer }) => customer);

/** One for each contract. `scope` is the system's, for one customer or all. The number of queries does not grow with the customers. */
export const sourcesOf = async (store: Store, scope: Scope, now: number): Promise<DetailedSources[]> => {
  const contracts = await store.ledgers.contracts(scope);
  // These records are indexed by contract.
  const queries =
    scope.customer === undefined ? [undefined] : contracts.map(({ contract }) => ({ contract: contract.id }));
  const listed = async <R>(records: RecordRepository<R>): Promise<R[]> =>
    (await Promise.all(queries.map((query) => records.list(scope, query)))).flatMap((page) => page.items);
  const ended = contracts.flatMap(({ contract }) => (endOf(contract) <= now ? contract : []));
  const [credits, payments, items, confirmed] = await Promise.all([
    everyItem((page) => store.credits.list(scope, page)).then(byCustomer),
    listed(store.payments).then(byCustomer),
    listed(store.accountItems).then(byCustomer),
    ended.length > 0 ? confirmedDebts(store, scope, ended, await listed(store.statements)) : undefined,
  ]);
  const sources: DetailedSources[] = [];
  for (const [id, own] of Map.groupBy(contracts, ({ contract }) => contract.customer)) {
    const records = {
      credits: credits.get(id) ?? [],
      payments: payments.get(id) ?? [],
      items: items.get(id) ?? [],
    };
    const all = own.map(({ contract }) => contract);
    const carries = (
      await Promise.all(all.map((one) => carriedFrom(store, scope, one, all, records.credits)))
    ).flat();
    for (const one of own)
      sources.push({
        ...ofContract(one, records, carries, now),
        confirmedAt: confirmed?.get(one.contract.id),
      });
  }
  return sources;
};
