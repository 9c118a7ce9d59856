import { type Translate, useT } from '../i18n/hooks.ts';

/** The largest unit and, unless it is zero, the next one. Never rounds up. */
export const formatDuration = (ms: number, t: Translate): string => {
  const s = Math.floor(Math.abs(ms) / 1_000);
  const [d, h, m] = [Math.floor(s / 86_400), Math.floor(s / 3_600) % 24, Math.floor(s / 60) % 60];
  const [hours, minutes] = [t('duration.hours', { h }), t('duration.minutes', { m })];
  if (d > 0) return h === 0 ? t('duration.days', { d }) : `${t('duration.days', { d })} ${hours}`;
  if (h > 0) return m === 0 ? hours : `${hours} ${minutes}`;
  return m > 0 ? minutes : t('duration.seconds', { s });
};

export const useDuration = (): ((ms: number) => string) => {
  const t = useT();
  return (ms) => formatDuration(ms, t);
};
