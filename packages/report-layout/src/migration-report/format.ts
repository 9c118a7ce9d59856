/** Formats the values of a migration report in one language. Times are in the zone named on its first page. */

import { migrationReportMessages } from '@perennial/messages/delivery/migration-report';
import { formatDuration, timeUnits } from '@perennial/messages/format/duration';
import { secondText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import type { NameOf, Rich, Tone } from '../page/model.ts';

const tones: Record<string, Tone> = {
  passed: 'good',
  closed: 'good',
  failed: 'bad',
  aborted: 'bad',
  rejected: 'bad',
  inconclusive: 'open',
  skipped: 'open',
  interim: 'open',
  'rolled-back': 'open',
};

export const formatter = (lang: Locale, nameOf?: NameOf) => ({
  lang,
  person: (id: string): string => nameOf?.('person', id) ?? id,
  t: migrationReportMessages(lang),
  name: (group: LabelGroup, id: string): string => labelOrId(lang, group, id),
  /** A label with its colour. */
  state: (group: LabelGroup, id: string): Rich => {
    const tone = tones[id];
    return { text: labelOrId(lang, group, id), ...(tone ? { tone } : {}) };
  },
  count: (n: number): string => n.toLocaleString('en'),
  /** `2026-01-05 09:00:00`; a dash for what has not happened. */
  at: (instant: string | undefined): string =>
    instant === undefined ? '–' : secondText(instant, defaultTimeZone),
  /** Below a minute to the tenth of a second. */
  span: (ms: number | undefined): string => {
    if (ms === undefined) return '–';
    if (ms >= 60_000) return formatDuration(ms, lang);
    return `${(Math.floor(ms / 100) / 10).toFixed(1)} ${timeUnits[lang].second}`;
  },
});
export type Formatter = ReturnType<typeof formatter>;
