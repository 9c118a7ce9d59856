import {
  type Prevention,
  preventionRows,
  preventionUnits,
} from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { formatDuration } from '@perennial/messages/format/duration';
import type { Locale } from '@perennial/messages/translate';
import { coveredText } from '../coverage.ts';

/** Each figure's name and value. */
export const preventionFacts = (
  figures: Prevention,
  locale: Locale,
  t: ReturnType<typeof quarterlyMessages> = quarterlyMessages(locale),
): [string, string][] => {
  const { availabilityPct = null, coverage, ...others } = figures;
  const facts = preventionRows(others).map(([name, value]): [string, string] => {
    const duration = name === 'customizationMs' ? `${value / 3_600_000} h` : formatDuration(value, locale);
    return [t(`prevention.${name}`), preventionUnits[name] === 'duration' ? duration : String(value)];
  });
  if (availabilityPct === null && !coverage) return facts;
  return [
    [t('prevention.availabilityPct'), coveredText({ value: availabilityPct, coverage }, locale)],
    ...facts,
  ];
};
