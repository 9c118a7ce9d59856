import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';

/** `1 d 2 h 5 min`. Seconds are shown only below an hour. Uses no `Intl`, so workflow code may call it. */
export const formatDuration = (ms: number, locale: Locale): string => {
  const s = Math.floor(ms / 1_000);
  const parts = [
    [Math.floor(s / 86_400), 'day'],
    [Math.floor(s / 3_600) % 24, 'hour'],
    [Math.floor(s / 60) % 60, 'minute'],
    [s < 3_600 ? s % 60 : 0, 'second'],
  ] as const;
  const text = parts
    .flatMap(([n, unit]) => (n === 0 ? [] : `${n} ${label(locale, 'timeUnit', unit)}`))
    .join(' ');
  return text || `0 ${label(locale, 'timeUnit', 'second')}`;
};
