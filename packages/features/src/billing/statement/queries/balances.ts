import { netted, totalOf } from '@perennial/domain/billing/ledger/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import type { Balance, CustomerAccount, Receivables } from '../model.ts';
import { ageingOf, byAge } from '../rules/ageing.ts';
import { upcomingFees } from '../rules/fees.ts';
import { currencyOn } from '../rules/postings.ts';
import { allLedgers, type Ledger, ledgerOf } from './ledger.ts';
import type { DetailedSources } from './sources.ts';

type OfContract = CustomerAccount['contracts'][number];

const ofContract = (
  { entries }: Ledger,
  { contract, today, versions, confirmedAt }: DetailedSources,
): OfContract[] => {
  const own = entries.filter((entry) => entry.contract === contract.id && entry.date <= today);
  const owed = netted(own, ({ currency }) => [currency]);
  const upcoming = upcomingFees(versions, today);
  const hasEnded = contract.to < today;
  const counts = !hasEnded || owed.length === 0 || confirmedAt !== undefined;
  const open = [...new Set([...owed, ...upcoming].map(({ currency }) => currency))];
  return (open.length > 0 ? open : [currencyOn(versions, today)]).map((currency) => {
    const lines = own.filter((one) => one.currency === currency);
    const balance = totalOf(lines);
    return {
      contract: contract.id,
      currency,
      balance,
      upcoming: totalOf(upcoming.filter((one) => one.currency === currency)),
      hasEnded,
      isCounted: counts || balance < 0,
      ageing: ageingOf(lines, today),
    };
  });
};

const sum = <T>(all: readonly T[], amountOf: (one: T) => number): number =>
  all.reduce((total, one) => total + amountOf(one), 0);

const byCurrency = <T extends { currency: string }>(
  all: readonly T[],
  of: (own: T[]) => Omit<Balance, 'currency'>,
): Balance[] =>
  [...Map.groupBy(all, ({ currency }) => currency)].map(([currency, own]) => ({ currency, ...of(own) }));

/** A prepayment covers the coming instalments of its own customer, and lowers nobody else's debt. */
const ofCustomer = (contracts: readonly OfContract[]): Omit<Balance, 'currency'> => {
  const counted = contracts.filter(({ isCounted }) => isCounted);
  const ageing = byAge((age) => sum(counted, (one) => one.ageing[age]));
  const balance = sum(counted, (one) => one.balance);
  const unconfirmed = sum(contracts, (one) => one.balance) - balance;
  const prepaid = Math.abs(ageing.inCredit);
  const overdue = balance + prepaid - ageing.notDue;
  const notYetDue = ageing.notDue + Math.max(0, sum(contracts, (one) => one.upcoming) - prepaid);
  return {
    balance,
    unconfirmed,
    ageing,
    overdue,
    notYetDue,
    prepaid,
    unpaid: overdue + notYetDue + unconfirmed,
  };
};

const ofVendor = (customers: readonly Balance[]): Omit<Balance, 'currency'> => ({
  balance: sum(customers, (one) => one.balance),
  unconfirmed: sum(customers, (one) => one.unconfirmed),
  ageing: byAge((age) => sum(customers, (one) => one.ageing[age])),
  overdue: sum(customers, (one) => one.overdue),
  notYetDue: sum(customers, (one) => one.notYetDue),
  prepaid: sum(customers, (one) => one.prepaid),
  unpaid: sum(customers, (one) => one.unpaid),
});

export const accountFrom = (ledger: Ledger): CustomerAccount => {
  const contracts = ledger.sources.flatMap((one) => ofContract(ledger, one));
  return {
    customer: ledger.scope.customer,
    balances: byCurrency(contracts, ofCustomer),
    contracts,
    upgradeDifferences: ledger.entries.filter(({ origin }) => origin === 'upgrade'),
  };
};

/** The caller has checked access to the customer. */
export const accountOf = async (
  store: Store,
  scope: Scope,
  customer: string,
  now: number,
): Promise<CustomerAccount> => accountFrom(await ledgerOf(store, scope, customer, now));

/** The largest debt first. Customers with nothing unpaid or prepaid are left out. */
export const receivablesOf = async (store: Store, scope: Scope, now: number): Promise<Receivables> => {
  const [ledgers, rows] = await Promise.all([
    allLedgers(store, scope, now),
    everyItem((page) => store.registers.list(vendorOf(scope), 'customers', page)),
  ]);
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  const accounts = ledgers.map(accountFrom);
  const items = accounts.flatMap(({ customer, balances }) =>
    balances.map((one) => ({ ...one, customer, customerName: names.get(customer) ?? customer })),
  );
  return {
    items: items
      .filter(({ unpaid, prepaid }) => unpaid + prepaid > 0)
      .sort((a, b) => a.currency.localeCompare(b.currency) || b.balance - a.balance),
    totals: byCurrency(items, ofVendor),
    upgradeDifferences: accounts.flatMap(({ upgradeDifferences }) => upgradeDifferences),
  };
};
