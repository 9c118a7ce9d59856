/** Gathers the entries of a contract's account. Writes nothing. */
import { currencyOf } from '@perennial/domain/contract/currency';
import { periodOn } from '@perennial/domain/contract/periods';
import type { Contract } from '@perennial/domain/contract/rules';
import { isCredited } from '@perennial/domain/quarterly-report/evidence';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, earlier } from '@perennial/domain/time/dates';
import { feeStepsOf, historyOf } from '@perennial/store/contract/history';
import { successorOf } from '@perennial/store/contract/successor';
import { creditsIn } from '@perennial/store/credit/in-period';
import type { CreditRecord } from '@perennial/store/ports';
import { allRecordTypes } from '../../record-types.ts';
import type { Store } from '../../store.ts';
import { lineKinds, type StatementLine } from '../model.ts';
import { feeLines, goesToNextFee, isCarried, paymentLines, totalOf } from '../rules/ledger.ts';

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
const carriedFrom = async (store: Store, scope: Scope, contract: Contract, all: readonly Contract[]) => {
  if (!successorOf(contract, all)) return undefined;
  const [renewal] = (await store.annualReviews.list(scope, { contract: contract.id, state: 'accepted' }))
    .items;
  const to = successorOf(contract, all, renewal?.draft?.id);
  if (!to || currencyOf(to) !== currencyOf(contract)) return undefined;
  const { startsAt } = periodOn({ ...contract, periods: 'contract' }, 'year', contract.to);
  const credits = await creditsIn(store.credits, scope, contract, { from: startsAt, to: Infinity });
  return { to: to.id, amount: totalOf(credits.map(({ credit }) => credit).filter(isCarried)) };
};

const carriedLines = async (store: Store, scope: Scope, contract: Contract): Promise<StatementLine[]> => {
  const all = await store.contracts.list(scope);
  const line = (about: string, date: string, amount: number): StatementLine => ({
    id: `carried/${about}`,
    kind: 'carried',
    date,
    amount,
    about,
    link: `/statements/${about}`,
  });
  const lines: StatementLine[] = [];
  for (const one of all) {
    const carried = await carriedFrom(store, scope, one, all);
    if (carried && one.id === contract.id) lines.push(line(carried.to, contract.to, carried.amount));
    if (carried?.to === contract.id) lines.push(line(one.id, contract.from, -carried.amount));
  }
  return lines;
};

/** Every entry up to the day `through`, oldest first. `scope` is the system's, limited to the contract's customer. */
export const ledgerOf = async (
  store: Store,
  scope: Scope,
  contract: Contract,
  through: string,
): Promise<StatementLine[]> => {
  const [history, charges, credits, payments, carried] = await Promise.all([
    historyOf(store.contracts, scope, contract.id),
    store.entitlements.charges(scope, contract),
    creditsIn(store.credits, scope, contract, { from: 0, to: Infinity }),
    store.payments.list(scope, { contract: contract.id }),
    carriedLines(store, scope, contract),
  ]);
  const bookedOn = (at: number): string => earlier(dateAt(contract.timeZone, at), contract.to);
  const lines: StatementLine[] = [
    ...feeLines(
      history.map((one) => one.contract),
      feeStepsOf(history),
      through,
    ),
    ...charges.map(
      ({ subject, service, at, amount }): StatementLine => ({
        id: `overage/${subject}`,
        kind: 'overage',
        date: bookedOn(at),
        amount,
        about: subject,
        service,
        link: linkOf(subject),
      }),
    ),
    ...credits
      .filter(({ credit }) => isCredited(credit))
      .map(
        (record): StatementLine => ({
          id: `credit/${record.id}`,
          kind: 'credit',
          date: bookedOn(record.credit.dueAt),
          amount: -record.credit.amount,
          about: record.ticket,
          state: goesToNextFee(record.credit) ? 'nextFee' : record.credit.state,
          link: creditLink(record),
        }),
      ),
    ...carried,
    ...payments.items.flatMap(paymentLines),
  ];
  return lines
    .filter(({ date, amount }) => date <= through && amount !== 0)
    .sort(
      (a, b) =>
        a.date.localeCompare(b.date) ||
        lineKinds.indexOf(a.kind) - lineKinds.indexOf(b.kind) ||
        a.id.localeCompare(b.id, 'en'),
    );
};
