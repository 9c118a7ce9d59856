import {
  type Prevention,
  preventionRows,
  preventionUnits,
} from '@perennial/domain/quarterly-report/prevention/rules';
import { quarterlyMessages } from '@perennial/messages/quarterly-report';
import type { Locale } from '@perennial/messages/translate';
import { formatDuration } from '../duration.ts';

/** Each figure's name and value. Availability keeps its decimals, because targets such as 99.95 % need them. */
export const preventionFacts = (
  figures: Prevention,
  locale: Locale,
  t: ReturnType<typeof quarterlyMessages> = quarterlyMessages(locale),
): [string, string][] =>
  preventionRows(figures).map(([name, value]) => {
    const hours = `${value / 3_600_000} h`;
    const texts = {
      percent: `${value} %`,
      count: String(value),
      duration: name === 'customizationMs' ? hours : formatDuration(value, locale),
    };
    return [t(`prevention.${name}`), texts[preventionUnits[name]]];
  });
