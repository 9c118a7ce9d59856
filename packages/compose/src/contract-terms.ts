/** Words a contract's payment terms, credit clauses and reminders, for the console, the CLI and documents alike. */

import type { Contract, OtherClause } from '@perennial/domain/contracts/contract/rules';
import { availabilityClock } from '@perennial/domain/prevention/availability/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { formatDuration } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { labelOrId } from '@perennial/messages/labels';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';

/** As stored, or as the API returns them. */
export type Amount = { fixed?: number; milliPct?: number; period?: string };
type Band = { below?: number; overMs?: number; amount: Amount };
type Overrun = { everyMs: number; time?: string | undefined; amount: Amount };
type Wording = { currency: string; locale: Locale };

const hourMs = 3_600_000;

/** Not in days: 24 service hours are three of them. */
const hoursText = (ms: number, locale: Locale): string =>
  ms < 24 * hourMs
    ? formatDuration(ms, locale)
    : summaryMessages(locale)('units', { unit: 'hours', n: ms / hourMs });

const creditAmountText = (
  { fixed, milliPct = 0, period = 'year' }: Amount,
  { currency, locale }: Wording,
): string =>
  fixed === undefined
    ? contractTermsMessages(locale)('diff.share', { percent: `${milliPct / 1_000}`, per: period })
    : amountText(fixed, currency, locale);

export const bandText = ({ below, overMs = 0, ...band }: Band, wording: Wording): string => {
  const c = contractTermsMessages(wording.locale);
  const amount = creditAmountText(band.amount, wording);
  return below === undefined
    ? c('credit.over', { time: hoursText(overMs, wording.locale), amount })
    : c('credit.below', { percent: `${below}`, amount });
};

export const overrunText = ({ everyMs, time, ...overrun }: Overrun, wording: Wording): string => {
  const c = contractTermsMessages(wording.locale);
  const amount = creditAmountText(overrun.amount, wording);
  if (time === 'wall' && everyMs === 24 * hourMs) return c('credit.perDay', { amount });
  const text = c('credit.perInterval', { amount, time: hoursText(everyMs, wording.locale) });
  return time === 'wall' ? `${text} (${c('time.wall')})` : text;
};

export const creditText = (
  { amount, bands = [], perOverrun }: { amount: Amount; bands?: Band[]; perOverrun?: Overrun },
  wording: Wording,
): string => {
  const c = contractTermsMessages(wording.locale);
  const own = amount.fixed === 0 ? [] : [creditAmountText(amount, wording)];
  const base = [...own, ...bands.map((band) => bandText(band, wording))].join(c('credit.separator'));
  if (!perOverrun) return base;
  const more = overrunText(perOverrun, wording);
  return base === '' ? more : c('credit.plus', { base, more });
};

export type CreditTrigger = { clocks?: string[]; levels?: string[]; modules?: string[] };

/** What earns a clause's credit. */
export const triggerText = (
  { clocks, levels = [], modules = [] }: CreditTrigger,
  locale: Locale,
  moduleName: (id: string) => string | undefined,
): string => {
  const c = contractTermsMessages(locale);
  const either = new Intl.ListFormat(locale, { type: 'disjunction' });
  const timed = (clocks ?? [])
    .filter((id) => id !== availabilityClock)
    .map((id) => labelOrId(locale, 'clock', id));
  const causes = clocks ? [] : [c('credit.onAnyBreach')];
  if (timed.length > 0) causes.push(c('credit.onBreach', { clocks: either.format(timed) }));
  if (clocks?.includes(availabilityClock)) causes.push(c('credit.onAvailability'));
  const limits = [...levels, ...modules.map((id) => moduleName(id) ?? id)];
  const text = causes.join(c('credit.separator'));
  return limits.length === 0 ? text : `${text} (${limits.join(' / ')})`;
};

/** The terms that the contract states, each with its label. */
export const paymentFacts = (
  {
    instalments,
    paymentSchedule,
    tax,
    paymentDays,
  }: Pick<Contract, 'instalments' | 'paymentSchedule' | 'tax' | 'paymentDays'>,
  locale: Locale,
): [string, string][] => {
  const c = contractTermsMessages(locale);
  const shares = paymentSchedule?.map(({ on, milliPct }) => `${on} (${milliPct / 1_000} %)`);
  const facts: [string, string][] = [];
  if (instalments) facts.push([c('instalments'), c(`every.${instalments}`)]);
  if (shares) facts.push([c('paymentSchedule'), shares.join(c('credit.separator'))]);
  if (tax) facts.push([c('tax'), `${tax.milliPct / 1_000} %`]);
  if (paymentDays !== undefined) facts.push([c('paymentDays'), `${paymentDays}`]);
  return facts;
};

export const reminderText = ({ on, every }: NonNullable<OtherClause['reminder']>, locale: Locale): string => {
  const c = contractTermsMessages(locale);
  return every ? c('reminder.repeating', { on, every: c(`every.${every}`) }) : on;
};
