/** How a report's facts are written in one language. Wall times are those of the place named on its first page. */
import { localAt } from '@perennial/domain/calendar/zone';
import { formatDuration } from '@perennial/i18n/format';
import { type ReportNames, reportName } from '@perennial/i18n/migration-report/names';
import { type ReportWord, reportWord } from '@perennial/i18n/migration-report/words';
import type { Locale } from '@perennial/messages/translate';
import type { Rich, Tone } from '../document/model.ts';

export const timeZone = 'Asia/Shanghai';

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

export const sayer = (lang: Locale) => ({
  lang,
  word: (word: ReportWord): string => reportWord(lang, word),
  name: (of: ReportNames, id: string): string => reportName(lang, of, id),
  /** With the mark that goes with it. */
  state: (of: ReportNames, id: string): Rich => {
    const tone = tones[id];
    return { text: reportName(lang, of, id), ...(tone ? { tone } : {}) };
  },
  count: (n: number): string => n.toLocaleString('en'),
  /** `2026-01-05 09:00:00`; a dash for what has not happened. */
  at: (instant: string | undefined): string =>
    instant === undefined
      ? '–'
      : new Date(localAt(timeZone, Date.parse(instant))).toISOString().slice(0, 19).replace('T', ' '),
  /** Below a minute to the tenth of a second. */
  span: (ms: number | undefined): string => {
    if (ms === undefined) return '–';
    if (ms >= 60_000) return formatDuration(ms, lang);
    return `${(Math.floor(ms / 100) / 10).toFixed(1)} ${lang === 'en' ? 's' : '秒'}`;
  },
});
export type Sayer = ReturnType<typeof sayer>;
