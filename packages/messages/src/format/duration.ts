/** Formats durations, and never rounds one up. It uses no `Intl`, so workflow code may import it. */
import type { Locale } from '../translate.ts';

export const timeUnits = {
  'en': { day: 'd', hour: 'h', minute: 'min', second: 's' },
  'zh-CN': { day: '天', hour: '小时', minute: '分钟', second: '秒' },
} as const satisfies Record<Locale, object>;

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];

/** `1 d 2 h 5 min`. Seconds are shown only below an hour. */
export const formatDuration = (ms: number, locale: Locale): string => {
  if (ms <= -1_000) return `-${formatDuration(-ms, locale)}`;
  const s = Math.floor(Math.abs(ms) / 1_000);
  const parts = [
    [Math.floor(s / 86_400), 'day'],
    [Math.floor(s / 3_600) % 24, 'hour'],
    [Math.floor(s / 60) % 60, 'minute'],
    [s < 3_600 ? s % 60 : 0, 'second'],
  ] as const;
  const units = timeUnits[locale];
  return (
    parts.flatMap(([n, unit]) => (n === 0 ? [] : `${n} ${units[unit]}`)).join(' ') || `0 ${units.second}`
  );
};

/** `1 d 2 h`, `2 h 5 min`, `5 min` or `20 s`, without a sign. */
export const shortDuration = (ms: number, locale: Locale): string => {
  const length = Math.abs(ms);
  if (length < minuteMs) return formatDuration(length, locale);
  return formatDuration(length - (length % (length < dayMs ? minuteMs : hourMs)), locale);
};
