/** The instalments of a contract and their tax, each by the version that was in force on its day. Pure. */

import { feeOver } from '@perennial/domain/billing/fee/earned';
import { netted, shareOf } from '@perennial/domain/billing/ledger/rules';
import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { sharesOfYear } from '@perennial/domain/contracts/contract/payment/shares';
import {
  monthsPer,
  type PeriodTerms,
  periodOn,
  splitRange,
} from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { addDays, addMonths, earlier, later } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';

/** A version, and the first day on which it applies. */
type Version = { since: string; contract: Contract };
/** Oldest first. */
export type Versions = readonly [Version, ...Version[]];

/**
 * The days that are charged together. `year` is set if dated shares of that year pay for them. The last instalment of a
 * contract year has the `earlier` ones, because its tax makes up for their rounding.
 */
type Instalment = DateRange & { name: string; year?: DateRange; earlier?: DateRange[] };
type Sum = Pick<Posting, 'kind' | 'currency' | 'amount'>;

const whole = 100_000;

export const termsOn = (versions: Versions, date: string): Contract =>
  (versions.findLast(({ since }) => since <= date) ?? versions[0]).contract;

export const dueDate = ({ paymentDays = 0 }: Contract, date: string): string => addDays(date, paymentDays);

const instalmentFrom = (term: PeriodTerms, contract: Contract, from: string): Instalment => {
  const { instalments = 'year' } = contract;
  const year = periodOn({ ...term, periods: 'contract' }, 'year', from);
  if (sharesOfYear(contract, year).length > 0) return { from, to: year.to, name: year.name, year };
  // With calendar periods, an instalment must not reach into a year that is paid by shares.
  const next = periodOn({ ...term, periods: 'contract' }, 'year', addDays(year.to, 1));
  const last = sharesOfYear(contract, next).length > 0 ? year.to : term.to;
  if (instalments === 'once') {
    // Days that are added to the term later become an instalment of their own.
    const end = [
      from <= contract.to ? contract.to : year.to,
      last,
      addDays(addMonths(from, monthsPer.once), -1),
    ].reduce(earlier);
    return { from, to: end, name: `${from}..${end}` };
  }
  const period = instalments === 'half-year' ? undefined : periodOn(term, instalments, from);
  const half = splitRange(term, 6, { from, to: addMonths(from, 7) })[0];
  const to = earlier((period ?? half ?? year).to, last);
  return { from, to, name: period?.from === from && period.to === to ? period.name : `${from}..${to}` };
};

/** Changed instalments apply from the first day that has not been charged yet. */
const instalmentsOf = (term: PeriodTerms, versions: Versions, today: string): Instalment[] => {
  const found: Instalment[] = [];
  // A share may be due before the term starts.
  for (let from = term.from; from <= term.to && from <= later(today, term.from);) {
    const instalment = instalmentFrom(term, termsOn(versions, from), from);
    const year = periodOn({ ...term, periods: 'contract' }, 'year', from);
    const isLast = instalment.to >= year.to;
    found.push(
      isLast ? { ...instalment, earlier: found.filter((one) => one.from >= year.from) } : instalment,
    );
    from = addDays(instalment.to, 1);
  }
  return found;
};

/** The part of a year's fee that has become due. An amendment cannot postpone a share that is due already. */
const shareDue = (known: readonly Version[], year: DateRange, date: string): number =>
  Math.max(
    ...known.map(({ contract }, i) => {
      const shares = sharesOfYear(contract, year);
      const replacedOn = known[i + 1]?.since;
      const due = shares.filter(({ on }) => on <= date && (replacedOn === undefined || on < replacedOn));
      return shares.length === 0 ? whole : due.reduce((sum, { milliPct }) => sum + milliPct, 0);
    }),
  );

/** The tax on all of these fees together, less what was charged with the earlier ones. */
const taxAfter = (earlierFees: readonly number[], fee: number, milliPct: number): number =>
  earlierFees.reduce(
    (rest, one) => rest - shareOf(one, milliPct),
    shareOf(
      earlierFees.reduce((sum, one) => sum + one, fee),
      milliPct,
    ),
  );

/** What has been charged for an instalment up to a day, under the versions that are known by then. */
const chargedBy = (
  term: PeriodTerms,
  known: readonly Version[],
  instalment: Instalment,
  date: string,
): Sum[] => {
  const { year, from } = instalment;
  const first = known.findLastIndex(({ since }) => since <= from);
  const share = year ? shareDue(known.slice(Math.max(first, 0)), year, date) : whole;
  const { to } = known.at(-1)?.contract ?? term;
  const alike = Map.groupBy(known, ({ contract }) => `${currencyOf(contract)} ${contract.tax?.milliPct}`);
  return [...alike.values()].flatMap((group): Sum[] => {
    const steps = known.map((one) => ({
      from: one.since,
      annual: group.includes(one) ? (one.contract.annualFee?.amount ?? 0) : 0,
    }));
    const fee = feeOver({ ...term, to }, steps, instalment);
    // Earlier instalments of the year count towards its shares.
    const before = year ? feeOver({ ...term, to }, steps, year) - fee : 0;
    const amount = Math.max(0, shareOf(before + fee, share) - before);
    const contract = group[0]?.contract;
    const currency = currencyOf(contract ?? {});
    const earlierFees = (instalment.earlier ?? []).map((one) => feeOver({ ...term, to }, steps, one));
    return [
      { kind: 'fee', currency, amount },
      { kind: 'tax', currency, amount: taxAfter(earlierFees, amount, contract?.tax?.milliPct ?? 0) },
    ];
  });
};

const postingsOf = (term: Contract, versions: Versions, instalment: Instalment, today: string): Posting[] => {
  const { from, name, year } = instalment;
  const amendedOn = ({ since, contract }: Version): string => later(from, earlier(since, contract.to));
  const shareDates = versions
    .flatMap(({ contract }) => (year ? sharesOfYear(contract, year) : []))
    .map(({ on }) => (from === term.from ? on : later(on, from)));
  const dates = [...new Set([from, ...versions.map(amendedOn), ...shareDates])].filter((on) => on <= today);
  const postings: Posting[] = [];
  for (const date of dates.sort()) {
    const last = versions.findLastIndex((one) => amendedOn(one) <= later(date, from));
    const taken = postings.map(({ kind, currency, amount }) => ({ kind, currency, amount: -amount }));
    const charged = chargedBy(term, versions.slice(0, last + 1), instalment, date);
    const dueOn = shareDates.includes(date) ? date : dueDate(termsOn(versions, date), date);
    const isAmendment = date !== from && !shareDates.includes(date);
    for (const sum of netted([...charged, ...taken], ({ kind, currency }) => [kind, currency]))
      postings.push({
        ...sum,
        ...(sum.amount > 0 && { dueOn }),
        ...(isAmendment && { isAmendment }),
        id: `${sum.kind}/${name}/${date}`,
        contract: term.id,
        date,
        about: name,
        link: `/contracts/${term.id}`,
      });
  }
  return postings;
};

/** Whether it starts on the 1st only because the month before lacks the day on which the term began. */
const followsShortMonth = (term: Contract, versions: Versions, { from, year }: Instalment): boolean =>
  term.periods !== 'calendar' &&
  term.from.slice(8) > '28' &&
  from.endsWith('-01') &&
  !year &&
  monthsPer[termsOn(versions, from).instalments ?? 'year'] < monthsPer.year;

const dayEarlier = ({ date, dueOn, ...posting }: Posting): Posting => ({
  ...posting,
  date: addDays(date, -1),
  ...(dueOn && { dueOn: addDays(dueOn, -1) }),
});

/** Whether the ledger has this instalment on this day. */
export type IsPosted = (instalment: string, date: string) => boolean;

/**
 * An instalment is charged on its first day, or on the last day of a month that is too short, unless an earlier release
 * has posted it on the 1st. A later amendment of the fee or the term adds the difference on its own day.
 */
export const feePostings = (
  versions: Versions,
  through: string,
  { isPosted, after = '' }: { isPosted?: IsPosted; after?: string } = {},
): Posting[] => {
  const latest = (versions.at(-1) ?? versions[0]).contract;
  const term = { ...latest, to: versions.map(({ contract }) => contract.to).reduce(later) };
  const nextDay = addDays(through, 1);
  return instalmentsOf(term, versions, nextDay)
    .filter(({ to, year }) => year || to > after)
    .flatMap((one) => {
      const moves = followsShortMonth(term, versions, one) && !isPosted?.(one.name, one.from);
      return postingsOf(term, versions, one, nextDay).map((posting) =>
        moves && posting.date === one.from ? dayEarlier(posting) : posting,
      );
    })
    .filter(({ date }) => after < date && date <= through);
};

/** The instalments of the current contract year that are charged after today. */
export const upcomingFees = (versions: Versions, today: string): Posting[] => {
  const latest = (versions.at(-1) ?? versions[0]).contract;
  const year = periodOn({ ...latest, periods: 'contract' }, 'year', today);
  const through = sharesOfYear(latest, year)
    .map(({ on }) => on)
    .reduce(later, year.to);
  if (through <= today) return [];
  // The next year's first instalment may be charged on this year's last day. Its id has its own first day.
  return feePostings(versions, through, { after: today }).filter(({ id }) => id.slice(-10) <= through);
};
