/** What an amendment changes, clause by clause. The vendor's preview and the owner's summary show the same rows. */

import { serviceTerms } from '@perennial/domain/contracts/contract/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { formatDuration } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { localName } from '@perennial/messages/format/name';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import { setupMessages } from '@perennial/messages/platform/setup';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';
import { clauseText } from './clause-text.ts';
import { creditNotationText } from './credit-text.ts';
import { clauseLabel, type Names, recipientName } from './label.ts';

type FieldChange = { path: string; old?: unknown; new?: unknown };
export type DiffContext = Names & { currency: string; oldCurrency?: string; withDetails?: boolean };

const isMoney =
  /^\/(annualFee\/amount|services\/[^/]+\/rate|credits\/caps\/(month|year)|credits\/clauses\/[^/]+\/amount)$/;

/** The members of a new clock that the form does not set, and a new fee's currency, which its amount shows. */
const isDetail = /\/clocks\/[^/]+\/(goal|pausesOn|startsOn|warnAtPct)$|^\/annualFee\/currency$/;

/** A clause that was added or removed as a whole becomes one line per value. */
const leavesOf = ({ path, old, new: now }: FieldChange): FieldChange[] => {
  const whole = old ?? now;
  if ((old ?? null) !== null && (now ?? null) !== null) return [{ path, old, new: now }];
  if (typeof whole !== 'object' || whole === null || Array.isArray(whole)) return [{ path, old, new: now }];
  // An excluded service is stored with default limits, which do not apply.
  return Object.entries('included' in whole && !whole.included ? { included: false } : whole).flatMap(
    ([key, value]) =>
      leavesOf({
        path: `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`,
        [old ? 'old' : 'new']: value,
      }),
  );
};

const labelGroups: Record<string, LabelGroup> = {
  atZero: 'zeroRule',
  classes: 'category',
  clock: 'clock',
  clocks: 'clock',
};

/** Translates the notations of `treeOf` for times and allowances. */
const notationText = (text: string, locale: Locale): string | undefined => {
  const c = contractTermsMessages(locale);
  if (text === 'unlimited' || text === 'calendar' || text === 'contract') return c(`diff.${text}`);
  if (text === 'same-day') return c('sameDay');
  if (text === '24x7') return c('diff.always');
  const [, hours] = /^mon-fri (.*?)(?: Asia\/Shanghai)?$/.exec(text) ?? [];
  if (hours) return c('diff.weekdays', { hours });
  const [duration, h = 0, m = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text) ?? [];
  // Not in days: 24 service hours are three of them.
  const parts = [h && summaryMessages(locale)('units', { unit: 'hours', n: Number(h) })];
  if (m || seconds) parts.push(formatDuration((Number(m) * 60 + Number(seconds)) * 1_000, locale));
  if (duration) return parts.filter(Boolean).join(' ');
  const [, days, endOfDay] = /^(\d+) working days(, end of day)?$/.exec(text) ?? [];
  if (days) {
    const count = c('diff.workingDays', { n: Number(days) });
    return endOfDay ? c('diff.endOfDay', { days: count }) : count;
  }
  const [, n, unit = '', per] = /^(\d+) (count|days|hours) a (month|quarter|year)$/.exec(text) ?? [];
  return (
    per && c('diff.allowance', { amount: summaryMessages(locale)('units', { unit, n: Number(n) }), per })
  );
};

const calendarText = ({ locale, calendars = [] }: Names, text: string): string => {
  const c = contractTermsMessages(locale);
  const [id = text, version] = text.split(' version ');
  const calendar = calendars.find((one) => one.id === id);
  const name = (calendar && localName(calendar, locale)) || id;
  return version ? c('diff.calendarVersion', { name, version }) : c('diff.workCalendar', { name });
};

const valueText = (context: DiffContext, path: string, value: unknown): string => {
  const { locale, currency, nameOf } = context;
  const c = contractTermsMessages(locale);
  if (value === null || value === undefined) return c('diff.none');
  if (typeof value === 'boolean') return setupMessages(locale)(value ? 'field.yes' : 'field.no');
  if (typeof value === 'object') {
    const inner = Object.values(value).map((one) =>
      valueText(context, Array.isArray(value) ? path : '', one),
    );
    return inner.join(', ') || c('diff.none');
  }
  if (isMoney.test(path) && Number.isInteger(Number(value)))
    return amountText(Number(value), currency, locale);
  const [text, key] = [String(value), path.split('/').at(-1) ?? ''];
  if (key === 'text') return text;
  if (key === 'modules' || key === 'sites') return nameOf(key, text, locale) ?? text;
  if (key === 'hours') return notationText(text, locale) ?? calendarText(context, text);
  if (key === 'kind' && (text === 'sla' || text === 'ola')) return c(`diff.${text}`);
  if (key === 'kind' && text === 'regulatory') return labelOrId(locale, 'clockKind', text);
  const group = labelGroups[key];
  if (group) return labelOrId(locale, group, text);
  const words = { c, locale, recipientName: (recipient: string) => recipientName(context, recipient) };
  return (
    creditNotationText(path, text, context) ??
    clauseText(words, path, text) ??
    notationText(text, locale) ??
    text
  );
};

type Row = [clause: string, old: string, next: string];

/** One row for each term that was entered or withdrawn. */
const enteredRows = (change: FieldChange, locale: Locale): Row[] => {
  const c = contractTermsMessages(locale);
  return serviceTerms
    .map((term): Row => {
      const stateIn = (list: unknown): string =>
        c(Array.isArray(list) && list.includes(term) ? 'diff.unentered' : 'diff.entered');
      return [c(`unentered.${term}`), stateIn(change.old), stateIn(change.new)];
    })
    .filter(([, old, next]) => old !== next);
};

export const diffRows = (diff: readonly FieldChange[], context: DiffContext): Row[] => {
  const before = { ...context, currency: context.oldCurrency ?? context.currency };
  return diff
    .flatMap((change) =>
      leavesOf(change).filter(
        ({ path }) => context.withDetails || path === change.path || !isDetail.test(path),
      ),
    )
    .flatMap((change): Row[] => {
      const { path, old, new: next } = change;
      if (path === '/unentered') return enteredRows(change, context.locale);
      return [[clauseLabel(context, path), valueText(before, path, old), valueText(context, path, next)]];
    });
};
