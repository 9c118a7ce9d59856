/** Builds the summary that signers read, short enough for two screens of a phone. */
import { summaryMessages } from '@perennial/messages/platform/summary';
import { type Locale, locales } from '@perennial/messages/translate';
import { dayMs } from '../../contracts/calendar/dates.ts';
import { oneLine } from '../../text/rules.ts';
import { type Summary, type SummarySection, type SummaryText, summarySections } from '../signature/rules.ts';
import type { ApprovalPolicy } from './rules.ts';

type Line = string | false | undefined;

/** Every section must be declared. Put the most important line first, and each user's text in the statement or the basis too. */
export type SummaryParts = Pick<SummaryText, 'title' | 'request' | 'brief'> &
  Record<SummarySection, readonly Line[]>;

/** A phone shows about this many Latin characters in a row, and half as many Chinese ones. */
const rowWidth = 48;
/** The rows that two screens have left beside the headings and the signing form. */
const maxRows = 36;

type Limit = { lines: number; width: number };
const tightest: Limit = { lines: 3, width: 180 };
const limits: Limit[] = [
  { lines: 20, width: 800 },
  { lines: 12, width: 400 },
  { lines: 8, width: 260 },
  { lines: 5, width: 200 },
];

const widthOf = (text: string): number =>
  text.length + (text.match(/[\u2e80-\ud7af\uff00-\uffef]/g)?.length ?? 0);

const rowsOf = (text: SummaryText): number =>
  [text.request, ...summarySections.flatMap((name) => text[name])].reduce(
    (rows, line) => rows + Math.ceil(widthOf(line) / rowWidth),
    0,
  );

const textWithin = (parts: SummaryParts, locale: Locale, limit: Limit): SummaryText => {
  const t = summaryMessages(locale);
  const whole = (lines: readonly Line[]): string[] => lines.flatMap((line) => (line ? oneLine(line) : []));
  const cut = (line: string): string => {
    const share = limit.width / widthOf(line);
    return share >= 1 ? line : t('cut', { text: oneLine(line, Math.floor(line.length * share)) });
  };
  const listed = (lines: string[]): string[] => {
    const count = lines.length - limit.lines;
    return count > 1 ? [...lines.slice(0, limit.lines), t('more', { count })] : lines;
  };
  // Only the list of changes loses lines: a signer must see every amount, risk and gap.
  return {
    title: oneLine(parts.title, 120),
    request: oneLine(parts.request),
    ...(parts.brief && { brief: whole(parts.brief) }),
    changes: listed(whole(parts.changes)).map(cut),
    money: whole(parts.money).map(cut),
    time: whole(parts.time),
    risk: whole(parts.risk).map(cut),
    unchecked: whole(parts.unchecked).map(cut),
    refusal: whole(parts.refusal),
  };
};

const inBoth = <T>(textIn: (locale: Locale) => T): Record<Locale, T> => ({
  'zh-CN': textIn('zh-CN'),
  'en': textIn('en'),
});

/** `common` has the sentences that many subjects share. Both languages keep the same lines, and say what was left out. */
export const summarize = <T>(
  messages: (locale: Locale) => T,
  partsOf: (t: T, common: ReturnType<typeof summaryMessages>, locale: Locale) => SummaryParts,
): Summary => {
  const parts = inBoth((locale) => partsOf(messages(locale), summaryMessages(locale), locale));
  const fits = (limit: Limit): boolean =>
    locales.every((locale) => rowsOf(textWithin(parts[locale], locale, limit)) <= maxRows);
  const limit = limits.find(fits) ?? tightest;
  return inBoth((locale) => textWithin(parts[locale], locale, limit));
};

/** Adds what no subject knows: the parties' names, and the terms of the policy. */
export const completeSummary = (
  summary: Summary,
  parties: Pick<SummaryText, 'requester' | 'customer'>,
  { preset, deadline }: ApprovalPolicy,
): Summary =>
  inBoth((locale) => {
    const [t, text] = [summaryMessages(locale), summary[locale]];
    const expiry = deadline?.outcome === 'reject' ? [t('expires', { days: deadline.afterMs / dayMs })] : [];
    return {
      ...text,
      ...parties,
      risk: preset ? [...text.risk, t('smallTeam')] : text.risk,
      refusal: [...text.refusal, ...expiry],
    };
  });
