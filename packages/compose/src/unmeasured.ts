/** What every form of a report says about the time before a contract's records begin. */

import { type Coverage, isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { percentText } from '@perennial/domain/contracts/metrics/percent';
import type { Unmeasured } from '@perennial/domain/contracts/opening/rules';
import type { WorkDone } from '@perennial/domain/contracts/work-done/rules';
import { openingMessages } from '@perennial/messages/contracts/opening';
import { minuteText } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import { coverageText, ticketFigureText, withCoverage } from './coverage.ts';
import { entryFacts } from './opening.ts';

/** Replaces a sentence such as "No incidents were reported". Undefined if that sentence is true. */
export const noneText = (unmeasured: Unmeasured | undefined, locale: Locale): string | undefined => {
  if (!unmeasured) return undefined;
  const t = openingMessages(locale);
  const { coverage, recordsFrom: date, importedCount } = unmeasured;
  if (coverage) return t(coverage.measured === 0 ? 'notMeasured' : 'noneSince', { date });
  return importedCount > 0 ? t('noneMeasured') : undefined;
};

export const attainmentText = (pct: number, unmeasured: Unmeasured | undefined, locale: Locale): string =>
  ticketFigureText(percentText(pct), { value: pct, coverage: unmeasured?.coverage }, 'percent', locale);

const gapLines = (unmeasured: Unmeasured | undefined, locale: Locale): string[] => {
  if (!unmeasured?.coverage) return [];
  const t = openingMessages(locale);
  const { coverage, recordsFrom: date } = unmeasured;
  const sentences = [
    t('gap', { date }),
    coverage.measured > 0 && t('coverage', { coverage: coverageText(coverage, locale) }),
    !isConclusive(coverage) && t('noRise'),
  ];
  return [sentences.filter(Boolean).join(locale === 'en' ? ' ' : '')];
};

type WithUnmeasured = {
  unmeasured?: Unmeasured | undefined;
  workDone?: WorkDone | undefined;
  contract: { timeZone: string };
};

/** The imported incidents and the vendor's entries that the report's list of work does not show. */
export const unlistedLines = (
  { unmeasured, workDone, contract }: WithUnmeasured,
  locale: Locale,
  moduleName: (id: string) => string = String,
): string[] => {
  if (!unmeasured) return [];
  const t = openingMessages(locale);
  const { imported, importedCount, used, delivered } = unmeasured;
  const listed = new Set(workDone?.items.flatMap((item) => ('ticket' in item ? item.ticket : [])));
  const time = (at: number): string => minuteText(at, contract.timeZone);
  const incidents = imported
    .filter(({ no }) => !listed.has(no))
    .map(({ no, level, module, openedAt, closedAt }) => {
      const words = { no, level, module: moduleName(module), opened: time(openedAt) };
      return closedAt === undefined
        ? t('incident', words)
        : t('incidentClosed', { ...words, closed: time(closedAt) });
    });
  return [
    ...(incidents.length > 0 ? [t('imported', { count: importedCount })] : []),
    ...(imported.length < importedCount ? [t('importedListed', { count: imported.length })] : []),
    ...incidents,
    ...entryFacts({ used, delivered: workDone ? [] : delivered }, locale).map(([label, text]) =>
      t('entered', { label, text }),
    ),
  ];
};

/** For tables of figures, which have no list of work: the gap, each imported incident, and the vendor's entries. */
export const unmeasuredLines = (
  { unmeasured, contract }: WithUnmeasured,
  locale: Locale,
  moduleName?: (id: string) => string,
): string[] => [
  ...gapLines(unmeasured, locale),
  ...unlistedLines({ unmeasured, contract }, locale, moduleName),
];

type Gaps = Record<string, Coverage>;

/** For attainment across all contracts. `gaps` are by customer. */
export const gapsText = (gaps: Gaps | undefined, locale: Locale): string | undefined =>
  gaps && openingMessages(locale)('customers', { count: Object.keys(gaps).length });

export const coveredShare = (pct: number, coverage: Coverage | undefined, locale: Locale): string =>
  withCoverage(
    ticketFigureText(percentText(pct), { value: pct, coverage }, 'percent', locale),
    coverage,
    locale,
  );
