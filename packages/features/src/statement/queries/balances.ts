/** What a customer owes today, and what all of them do. */
import { netted, totalOf } from '@perennial/domain/ledger/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../store.ts';
import type { Balance, CustomerAccount, Receivables } from '../model.ts';
import { ageingOf, byAge } from '../rules/ageing.ts';
import { currencyOn } from '../rules/postings.ts';
import type { CustomerScope } from './ledgers.ts';
import { type Ledger, postedLedger } from './posted.ts';
import type { DetailedSources } from './sources.ts';
import { submittedOf } from './submitted.ts';

type OfContract = CustomerAccount['contracts'][number];

/** An old contract often shows a debt only because nobody entered its payments. */
const isDebtConfirmed = async (
  store: Store,
  scope: CustomerScope,
  { contract }: DetailedSources,
): Promise<boolean> =>
  (await store.confirmedDebts.get(scope, contract.id)) !== undefined ||
  (await submittedOf(store, scope, contract.id)).some(
    ({ state, record }) => state === 'confirmed' && record.to >= contract.to,
  );

const ofContract = async (
  store: Store,
  { scope, entries }: Ledger,
  sources: DetailedSources,
): Promise<OfContract[]> => {
  const { contract, today, versions } = sources;
  const own = entries.filter((entry) => entry.contract === contract.id && entry.date <= today);
  const owed = netted(own, ({ currency }) => [currency]);
  const hasEnded = contract.to < today;
  const isConfirmed = !hasEnded || owed.length === 0 || (await isDebtConfirmed(store, scope, sources));
  return (owed.length > 0 ? owed : [{ currency: currencyOn(versions, today), amount: 0 }]).map(
    ({ currency, amount }) => ({
      contract: contract.id,
      currency,
      balance: amount,
      hasEnded,
      isCounted: isConfirmed || amount < 0,
      ageing: ageingOf(
        own.filter((entry) => entry.currency === currency),
        today,
      ),
    }),
  );
};

const byCurrency = (parts: readonly OfContract[]): Balance[] =>
  [...Map.groupBy(parts, ({ currency }) => currency)].map(([currency, all]) => {
    const sum = (isCounted: boolean, amountOf: (one: OfContract) => number): number =>
      totalOf(all.filter((one) => one.isCounted === isCounted).map((one) => ({ amount: amountOf(one) })));
    return {
      currency,
      balance: sum(true, ({ balance }) => balance),
      unconfirmed: sum(false, ({ balance }) => balance),
      ageing: byAge((age) => sum(true, ({ ageing }) => ageing[age])),
    };
  });

/** The caller has checked access to the customer. */
export const accountOf = async (
  store: Store,
  scope: Scope,
  customer: string,
  now: number,
): Promise<CustomerAccount> => {
  const ledger = await postedLedger(store, scope, customer, now);
  const contracts = (await Promise.all(ledger.sources.map((one) => ofContract(store, ledger, one)))).flat();
  return {
    customer,
    balances: byCurrency(contracts),
    contracts,
    upgradeDifferences: ledger.entries.filter(({ origin }) => origin === 'upgrade'),
  };
};

/** The largest debt first. Customers with nothing open are left out. */
export const receivablesOf = async (store: Store, scope: Scope, now: number): Promise<Receivables> => {
  const [customers, rows] = await Promise.all([
    store.ledgers.customers(scope.tenant),
    everyItem((page) => store.registers.list(vendorOf(scope), 'customers', page)),
  ]);
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  const accounts = await inParallel(customers, 4, (customer) => accountOf(store, scope, customer, now));
  const items = accounts.flatMap(({ customer, contracts }) =>
    byCurrency(contracts.filter(({ balance }) => balance !== 0)).map((one) => ({
      ...one,
      customer,
      customerName: names.get(customer) ?? customer,
    })),
  );
  return {
    items: items.sort((a, b) => a.currency.localeCompare(b.currency) || b.balance - a.balance),
    totals: byCurrency(accounts.flatMap(({ contracts }) => contracts)),
    upgradeDifferences: accounts.flatMap(({ upgradeDifferences }) => upgradeDifferences),
  };
};
