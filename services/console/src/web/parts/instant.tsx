/** Shows an instant in the user's time zone, with the exact value as its tooltip. */

import { useMe } from '../api/me.ts';
import { browserZone } from '../api/user-time.ts';
import { useLocale } from '../i18n/hooks.ts';

const formats = new Map<string, Intl.DateTimeFormat>();

/** Names the zone for a reader whose device is set to another one. */
export const zoneOptions = (timeZone: string): Intl.DateTimeFormatOptions => ({
  timeZone,
  ...(timeZone !== browserZone && { timeZoneName: 'shortOffset' }),
});

const formatOf = (locale: string, timeZone: string): Intl.DateTimeFormat => {
  const key = `${locale} ${timeZone}`;
  const known = formats.get(key);
  if (known) return known;
  const made = new Intl.DateTimeFormat(locale, {
    ...zoneOptions(timeZone),
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
  });
  formats.set(key, made);
  return made;
};

export const useInstant = (): ((at: string) => string) => {
  const format = formatOf(useLocale() === 'zh-CN' ? 'zh-CN' : 'en-GB', useMe().timeZone);
  return (at) => format.format(new Date(at));
};

export const Instant = ({ at }: { at: string }) => (
  <time dateTime={at} title={at}>
    {useInstant()(at)}
  </time>
);

/** A calendar date, with its year only if that is not the current one. */
export const Day = ({ on }: { on: string }) => {
  const date = new Date(on);
  const year = date.getUTCFullYear() === new Date().getFullYear() ? undefined : 'numeric';
  const locale = useLocale() === 'zh-CN' ? 'zh-CN' : 'en-GB';
  return (
    <time dateTime={on}>
      {date.toLocaleDateString(locale, { timeZone: 'UTC', year, month: 'short', day: 'numeric' })}
    </time>
  );
};
