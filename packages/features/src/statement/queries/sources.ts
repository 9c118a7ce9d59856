/** Reads the records that move a customer's balance. */

import { currencyOf } from '@perennial/domain/contract/currency';
import { periodOn } from '@perennial/domain/contract/periods';
import type { Contract } from '@perennial/domain/contract/rules';
import { reportedState } from '@perennial/domain/credit/dispute';
import { totalOf } from '@perennial/domain/ledger/rules';
import { isCredited } from '@perennial/domain/quarterly-report/evidence';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, earlier } from '@perennial/domain/time/dates';
import { historyOf } from '@perennial/store/contract/history';
import { successorOf } from '@perennial/store/contract/successor';
import { creditsIn } from '@perennial/store/credit/in-period';
import type { CreditRecord } from '@perennial/store/ports';
import { allRecordTypes } from '../../record-types.ts';
import type { Store } from '../../store.ts';
import type { StatementLine } from '../model.ts';
import { goesToNextFee, isCarried } from '../rules/carried.ts';
import type { Versions } from '../rules/fees.ts';
import type { Sources } from '../rules/postings.ts';

type Detail = Pick<StatementLine, 'state' | 'reference' | 'reversedOn'>;

/** `details`: what a statement says about an entry besides its amount, by the entry's id. */
export type DetailedSources = Sources & { details: Map<string, Detail> };

type Carry = { from: Contract; to: Contract; amount: number };

/** The console's pages, by the prefix of a number. Other records are at their type's path. */
const pages: Record<string, string> = {
  'T-': '/tickets/',
  'M-': '/migrations/',
  'U-': '/upgrades/',
  'TS-': '/training/sessions/',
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
): Promise<Carry[]> => {
  if (!successorOf(from, all)) return [];
  const [renewal] = (await store.annualReviews.list(scope, { contract: from.id, state: 'accepted' })).items;
  const to = successorOf(from, all, renewal?.draft?.id);
  if (!to || currencyOf(to) !== currencyOf(from)) return [];
  const { startsAt } = periodOn({ ...from, periods: 'contract' }, 'year', from.to);
  const credits = await creditsIn(store.credits, scope, from, { from: startsAt, to: Infinity });
  const carried = credits.filter(({ credit, currency }) => isCarried(credit) && currency === currencyOf(to));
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
export const versionsOf = async (store: Store, scope: Scope, newest: Contract): Promise<Versions> => {
  const [{ contract: first = newest } = {}, ...rest] = await historyOf(store.contracts, scope, newest.id);
  return [
    { since: first.from, contract: first },
    ...rest.map(({ since, contract }) => ({ since: dateAt(contract.timeZone, since), contract })),
  ];
};

const ofContract = async (
  store: Store,
  scope: Scope,
  contract: Contract,
  carries: readonly Carry[],
  now: number,
): Promise<DetailedSources> => {
  const { id, timeZone } = contract;
  const [versions, opening, charges, credits, { items: payments }, { items }] = await Promise.all([
    versionsOf(store, scope, contract),
    store.openings.get(scope, id),
    store.entitlements.charges(scope, contract),
    creditsIn(store.credits, scope, contract, { from: 0, to: Infinity }),
    store.payments.list(scope, { contract: id }),
    store.accountItems.list(scope, { contract: id }),
  ]);
  const bookedOn = (at: number): string => earlier(dateAt(timeZone, at), contract.to);
  const details = new Map<string, Detail>();
  for (const { no, reference, reversedOn } of [...payments, ...items])
    details.set(no, { reference, reversedOn });
  for (const { id: credited, credit } of credits) {
    const state = reportedState(credit);
    details.set(`credit/${credited}`, {
      state: state === 'applied' && goesToNextFee(credit) ? 'nextFee' : state,
    });
  }
  return {
    contract,
    today: dateAt(timeZone, now),
    versions,
    opening,
    payments,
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

/** One for each contract. `scope` is the system's, limited to the customer. */
export const sourcesOf = async (store: Store, scope: Scope, now: number): Promise<DetailedSources[]> => {
  const all = await store.contracts.list(scope);
  const carries = (await Promise.all(all.map((one) => carriedFrom(store, scope, one, all)))).flat();
  return Promise.all(all.map((one) => ofContract(store, scope, one, carries, now)));
};
