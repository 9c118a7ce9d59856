import { requireCovered } from '@perennial/domain/access/covered';
import { periodDates } from '@perennial/domain/attainment/period';
import { periodAt } from '@perennial/domain/contract/periods';
import type { Contract } from '@perennial/domain/contract/rules';
import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/hash/text';
import { netted, totalOf } from '@perennial/domain/ledger/rules';
import type { LedgerEntry } from '@perennial/domain/ledger/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { canonicalText } from '@perennial/domain/signature/canonicalize';
import { addDays, earlier, spanOf } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';
import type { LoadedStatement, Statement } from '../model.ts';
import { currencyOn } from '../rules/postings.ts';
import { balancesOf, isOutdated, paidAfter } from '../rules/view.ts';
import { payeeOf } from './payee.ts';
import { paymentsUnder } from './payments.ts';
import type { Accounts } from './port.ts';
import { postedLedger } from './posted.ts';
import { sendingOf } from './sending.ts';
import { confirmedIn, loadSubmitted, type Submitted, submittedOf } from './submitted.ts';

/** `restated`: late entries stay on their own dates, even if a part of this period is confirmed. */
export type Asked = { period: string; currency?: string | undefined; restated?: true };

type Draft = LoadedStatement & { entries: LedgerEntry[]; submitted: Submitted[] };

const entriesOf = ({ contract, currency }: Statement, entries: readonly LedgerEntry[]): LedgerEntry[] =>
  entries.filter((one) => one.contract === contract && one.currency === currency);

const withPaidSince = (
  one: Submitted,
  entries: readonly LedgerEntry[],
  all: readonly Submitted[],
): Submitted => {
  const { statement, record } = one;
  const frozen = [record, ...confirmedIn(all, statement.currency)];
  return { ...one, paidSince: paidAfter(entriesOf(statement, entries), statement.through, frozen) };
};

/** From the ledger as it is now. */
export const draftStatement = async (
  store: Store,
  asker: Scope,
  { id, customer, timeZone }: Contract,
  asked: Asked,
  now: number,
): Promise<Draft> => {
  const [ledger, submitted, { name: customerName = customer } = {}, vendor] = await Promise.all([
    postedLedger(store, asker, customer, now),
    submittedOf(store, vendorOf(asker), id),
    store.registers.get(vendorOf(asker), 'customers', customer),
    store.identity.vendors.get(asker.tenant),
  ]);
  const sources = ledger.sources.find(({ contract }) => contract.id === id);
  if (!sources) throw notFound(msg('contract.notFound', { contract: id }));
  const { today, versions, details, items, opening } = sources;
  const period = { name: asked.period, ...periodDates(asked.period) };
  const through = earlier(period.to, today);
  const { currency = currencyOn(versions, period.from) } = asked;
  const own = ledger.entries.filter(({ contract }) => contract === id);
  // A running period shows what was entered after today's confirmation at once, not only as tomorrow's adjustment.
  const closedIn = (code: string) =>
    confirmedIn(submitted, code).filter(
      ({ to }) => (!asked.restated || to < period.from) && (to < today || period.to <= today),
    );
  const balancesIn = (code: string) =>
    balancesOf(
      own.filter((entry) => entry.currency === code && entry.date <= through),
      { from: period.from, to: through },
      closedIn(code),
    );
  const balances = balancesIn(currency);
  const otherCurrencies = [...new Set(own.map((entry) => entry.currency))].flatMap((code) => {
    const { closing, lines } = balancesIn(code);
    return code !== currency && (closing !== 0 || lines.length > 0) ? { currency: code, closing } : [];
  });
  const invoices = items.filter(
    ({ kind, date, reversedOn }) =>
      kind === 'invoice' && !reversedOn && date <= through && currencyOn(versions, date) === currency,
  );
  const { invoiced = 0, moneyOn = through } = opening ?? {};
  const invoicedBefore = moneyOn <= through && currencyOn(versions, moneyOn) === currency ? invoiced : 0;
  const isUndatedAfter = (day: string): boolean =>
    totalOf(own.filter(({ kind, date }) => kind === 'opening' && date > day)) !== 0;
  const others = ledger.entries.filter(({ contract, date }) => contract !== id && date <= through);
  const statement: Statement = {
    contract: id,
    customer,
    customerName,
    vendorName: vendor?.name,
    currency,
    timeZone,
    period,
    through,
    ...balances,
    lines: balances.lines.map((line) => ({ ...line, ...details.get(line.id.replace(/^adjustment\//, '')) })),
    ...(otherCurrencies.length > 0 && { otherCurrencies }),
    ...((invoices.length > 0 || invoicedBefore > 0) && { invoiced: invoicedBefore + totalOf(invoices) }),
    ...(netted(others, (one) => [one.contract, one.currency]).length > 0 && { hasOtherBalances: true }),
    ...(balances.opening !== 0 && isUndatedAfter(addDays(period.from, -1)) && { isOpeningUnknown: true }),
    ...(isUndatedAfter(through) && { unknownBefore: opening?.moneyOn }),
  };
  const text = canonicalText(statement);
  return {
    statement,
    text,
    hash: textHash(text),
    state: 'draft',
    entries: ledger.entries,
    paidSince: paidAfter(entriesOf(statement, ledger.entries), through, closedIn(currency)),
    submitted,
  };
};

/** The confirmed statement of the draft's period, or else the draft as it was submitted. */
export const submissionOf = ({
  statement: current,
  hash,
  submitted,
  entries,
}: Draft): Submitted | undefined => {
  const { period, currency } = current;
  const same = submitted.filter(
    ({ record, statement }) =>
      record.from === period.from && record.to === period.to && statement.currency === currency,
  );
  const found =
    same.findLast(({ state }) => state === 'confirmed') ??
    same.findLast(
      (one) => one.hash === hash || (one.state !== 'withdrawn' && !isOutdated(one.statement, current)),
    );
  return found && withPaidSince(found, entries, submitted);
};

/** The statement that was sent today for the running period, unless an entry has changed since. */
const sentToday = ({ statement: current, submitted, entries }: Draft): Submitted | undefined => {
  const found = submitted.findLast(
    ({ record, statement, state }) =>
      record.from === current.period.from &&
      record.to === current.through &&
      statement.currency === current.currency &&
      state !== 'withdrawn' &&
      !isOutdated(statement, current),
  );
  return found && withPaidSince(found, entries, submitted);
};

export const accounts = (storeOf: () => Store, now: () => number): Accounts => ({
  async read(scope, { contract: id, period, currency, no }) {
    const store = storeOf();
    const record = no === undefined ? undefined : await store.statements.get(scope, no);
    const contract = await store.contracts.get(scope, id ?? record?.contract ?? '');
    if (!contract || (no !== undefined && record?.contract !== contract.id)) return undefined;
    const ofPeriod = async (): Promise<LoadedStatement> => {
      const name = period ?? periodAt({ ...contract, periods: 'contract' }, 'year', now()).name;
      const draft = await draftStatement(store, scope, contract, { period: name, currency }, now());
      return submissionOf(draft) ?? (period === undefined ? sentToday(draft) : undefined) ?? draft;
    };
    const found = record
      ? withPaidSince(
          await loadSubmitted(store, record),
          (await postedLedger(store, scope, contract.customer, now())).entries,
          await submittedOf(store, vendorOf(scope), contract.id),
        )
      : await ofPeriod();
    const { startsAt, endsAt } = spanOf(contract.timeZone, found.statement.period);
    requireCovered(scope, found.statement.period.name, startsAt, Math.min(endsAt, now()));
    const [payee, sending] = await Promise.all([
      payeeOf(store, scope),
      sendingOf(store, scope, found.statement),
    ]);
    // An auditor may not read other periods' payments.
    return { ...found, ...(scope.period && { paidSince: undefined }), ...sending, payee };
  },
  payments: (scope, contract) => paymentsUnder(storeOf(), scope, contract, now()),
  async isOutdated(scope, record) {
    const contract = await storeOf().contracts.get(scope, record.contract);
    if (!contract) return false;
    const submitted: Statement = JSON.parse(record.text);
    const asked = { period: submitted.period.name, currency: submitted.currency };
    return isOutdated(submitted, (await draftStatement(storeOf(), scope, contract, asked, now())).statement);
  },
});
