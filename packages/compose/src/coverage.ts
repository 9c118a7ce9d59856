/** The one way to print a measured percentage: with what it covers. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type Coverage, type Covered, isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { MetricUnit } from '@perennial/domain/contracts/metrics/rules';
import { coverageMessages } from '@perennial/messages/contracts/coverage';
import { formatDuration } from '@perennial/messages/format/duration';
import type { Locale } from '@perennial/messages/translate';

export const coverageText = (coverage: Coverage | undefined, locale: Locale): string => {
  const t = coverageMessages(locale);
  if (!coverage) return t('unrecorded');
  const { of, measured, whole } = coverage;
  if (of === 'items') return t('items', { measured, whole });
  const days = (ms: number): number => Math.floor((ms * 10) / dayMs) / 10;
  if (measured >= 2 * dayMs) return t('days', { measured: days(measured), whole: days(whole) });
  const rounded = whole >= 2 * dayMs ? whole - (whole % dayMs) : whole;
  return t('time', { measured: formatDuration(measured, locale), whole: formatDuration(rounded, locale) });
};

/** All three decimals, because a target such as 99.95 % needs them. An inconclusive figure is shown only if it has seen a failure. */
export const coveredCell = (
  { value, coverage }: Covered,
  locale: Locale,
): { text: string; note?: string } => {
  const t = coverageMessages(locale);
  if (value === null) return { text: t('notMeasured') };
  const [percent, note] = [`${value} %`, coverageText(coverage, locale)];
  if (!coverage || isConclusive(coverage)) return { text: percent, note };
  return {
    text: t('inconclusive'),
    note: value < 100 ? t('both', { value: percent, coverage: note }) : note,
  };
};

/** A ticket figure's `text`, unless that would claim a perfect result from too few days. */
export const ticketFigureText = (
  text: string,
  { value, coverage }: { value: number | null; coverage?: Coverage | undefined },
  unit: MetricUnit,
  locale: Locale,
): string => {
  if (!coverage || isConclusive(coverage) || unit !== 'percent') return text;
  const t = coverageMessages(locale);
  return value === 100 ? t('inconclusive') : t('both', { value: t('inconclusive'), coverage: text });
};

/** Appends the coverage of a figure that lacks part of its period. */
export const withCoverage = (text: string, coverage: Coverage | undefined, locale: Locale): string =>
  coverage?.measured
    ? coverageMessages(locale)('both', { value: text, coverage: coverageText(coverage, locale) })
    : text;

/** Such as `99.95 %, measured on 88 of 92 days`. */
export const coveredText = (figure: Covered, locale: Locale): string => {
  const { text, note } = coveredCell(figure, locale);
  return note === undefined ? text : coverageMessages(locale)('both', { value: text, coverage: note });
};

export const availabilityText = (
  { percent, coverage }: { percent?: number | undefined; coverage: Coverage },
  locale: Locale,
): string => coveredText({ value: percent ?? null, coverage }, locale);
