import { netted, totalOf } from '@perennial/domain/billing/ledger/rules';
import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import { periodDates } from '@perennial/domain/contracts/attainment/period';
import { sharesOfYear } from '@perennial/domain/contracts/contract/payment/shares';
import { periodAt } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { notFound } from '@perennial/domain/errors';
import { requireCovered } from '@perennial/domain/platform/access/covered';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { addDays, earlier, later, spanOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import type { LoadedStatement, Statement, StatementLine } from '../model.ts';
import { currencyOn } from '../rules/postings.ts';
import { balancesOf, billedIn, isOutdated, paidAfter } from '../rules/view.ts';
import { type Ledger, ledgerOf, upToDate } from './ledger.ts';
import { payeeOf } from './payee.ts';
import { paymentsUnder } from './payments.ts';
import type { Accounts } from './port.ts';
import { sendingOf } from './sending.ts';
import { confirmedIn, loadSubmitted, type Submitted, submittedOf } from './submitted.ts';
import { worksOf } from './works.ts';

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

/** The day of a period's first instalment. */
const firstChargeOn = (contract: Contract, period: DateRange): string => {
  const [share = period.from] = sharesOfYear(contract, period)
    .map(({ on }) => on)
    .sort();
  return earlier(period.to, later(period.from, share));
};

/** The entries that the ledger will have on a later day, unless something is recorded before then. */
const projected = ({ entries, sources }: Ledger, today: string, now: number): LedgerEntry[] =>
  upToDate(
    entries,
    sources.map((one) => ({ ...one, today })),
    now,
  );

/** From the ledger as it is now, or as the caller has just posted it. */
export const draftStatement = async (
  store: Store,
  asker: Scope,
  { id, customer, timeZone }: Contract,
  asked: Asked,
  now: number,
  posted?: Ledger,
): Promise<Draft> => {
  const [ledger, submitted, { name: customerName = customer } = {}, vendor] = await Promise.all([
    posted ?? ledgerOf(store, asker, customer, now),
    submittedOf(store, vendorOf(asker), id),
    store.registers.get(vendorOf(asker), 'customers', customer),
    store.identity.vendors.get(asker.tenant),
  ]);
  const sources = ledger.sources.find(({ contract }) => contract.id === id);
  if (!sources) throw notFound(msg('contract.notFound', { contract: id }));
  const { today, versions, details, items, opening } = sources;
  const period = { name: asked.period, ...periodDates(asked.period) };
  const isAdvance = today < period.from && period.from <= sources.contract.to;
  const through = isAdvance ? firstChargeOn(sources.contract, period) : earlier(period.to, today);
  const entries = isAdvance ? projected(ledger, through, now) : ledger.entries;
  const { currency = currencyOn(versions, period.from) } = asked;
  const own = entries.filter(({ contract }) => contract === id);
  // A running period shows what was entered after today's confirmation at once, not only as tomorrow's adjustment.
  const closedIn = (code: string) =>
    confirmedIn(submitted, code).filter(
      ({ to }) => (!asked.restated || to < period.from) && (to < today || period.to <= today),
    );
  const balancesIn = (code: string) =>
    balancesOf(
      own.filter((entry) => entry.currency === code && entry.date <= through),
      // A first bill lists what was paid ahead, instead of opening with it.
      { from: isAdvance && period.from === sources.contract.from ? '' : period.from, to: through },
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
  const others = entries.filter(({ contract, date }) => contract !== id && date <= through);
  const otherCredit = Math.min(balances.closing, -totalOf(others.filter((one) => one.currency === currency)));
  const detailed = (line: StatementLine): StatementLine => {
    const entry = line.id.replace(/^adjustment\//, '');
    return { ...line, ...(details.get(entry) ?? details.get(`${entry} ${line.adjusts?.date ?? line.date}`)) };
  };
  const statement: Statement = {
    contract: id,
    customer,
    customerName,
    vendorName: vendor?.name,
    currency,
    timeZone,
    period,
    through,
    ...(isAdvance && { isAdvance }),
    ...balances,
    lines: balances.lines.map(detailed),
    ...(otherCurrencies.length > 0 && { otherCurrencies }),
    ...((invoices.length > 0 || invoicedBefore > 0) && { invoiced: invoicedBefore + totalOf(invoices) }),
    ...(netted(others, (one) => [one.contract, one.currency]).length > 0 && { hasOtherBalances: true }),
    ...(otherCredit > 0 && { otherCredit }),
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

/** The confirmed statement of the draft's period, or else the draft as it was submitted. A bill never stands for its period. */
export const submissionOf = ({
  statement: current,
  hash,
  submitted,
  entries,
}: Draft): Submitted | undefined => {
  const { period, currency } = current;
  const same = submitted.filter(
    ({ record, statement }) =>
      record.from === period.from &&
      record.to === period.to &&
      statement.currency === currency &&
      statement.isAdvance === current.isAdvance,
  );
  const found =
    same.findLast(({ state, record }) => state === 'confirmed' && !record.isAdvance) ??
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
          (await ledgerOf(store, scope, contract.customer, now())).entries,
          await submittedOf(store, vendorOf(scope), contract.id),
        )
      : await ofPeriod();
    const { startsAt, endsAt } = spanOf(contract.timeZone, found.statement.period);
    requireCovered(scope, found.statement.period.name, startsAt, Math.min(endsAt, now()));
    const [payee, sending, works] = await Promise.all([
      payeeOf(store, scope),
      sendingOf(store, scope, found),
      worksOf(store, scope, found.statement),
    ]);
    // An auditor may not read other periods' payments.
    return { ...found, ...(scope.period && { paidSince: undefined }), ...sending, payee, works };
  },
  payments: (scope, contract) => paymentsUnder(storeOf(), scope, contract, now()),
  async isOutdated(scope, record) {
    const contract = await storeOf().contracts.get(scope, record.contract);
    if (!contract) return false;
    const submitted: Statement = JSON.parse(record.text);
    const asked = { period: submitted.period.name, currency: submitted.currency };
    const { statement } = await draftStatement(storeOf(), scope, contract, asked, now());
    return submitted.isAdvance
      ? billedIn(submitted, submitted.through) !== billedIn(statement, submitted.through)
      : isOutdated(submitted, statement);
  },
});
