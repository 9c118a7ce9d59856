/** Shows an instant in the user's time zone, with the exact value as its tooltip. */

import { type DateStyle, readableDate } from '@perennial/messages/format/time';
import { useMe } from '../api/me.ts';
import { browserZone } from '../api/user-time.ts';
import { useLocale } from '../i18n/hooks.ts';

/** Names the zone for a reader whose device is set to another one. */
export const useInstant = (style: DateStyle = 'dateTime'): ((at: string) => string) => {
  const [locale, { timeZone }] = [useLocale(), useMe()];
  return (at) => readableDate(at, style, locale, { timeZone, namesZone: timeZone !== browserZone });
};

export const Instant = ({ at }: { at: string }) => (
  <time dateTime={at} title={at}>
    {useInstant()(at)}
  </time>
);

/** An instant of this year without the year, for dense lists. */
export const When = ({ at }: { at: string }) => {
  const isThisYear = new Date(at).getFullYear() === new Date().getFullYear();
  return (
    <time dateTime={at} title={useInstant()(at)}>
      {useInstant(isThisYear ? 'dayTime' : 'dateTime')(at)}
    </time>
  );
};

/** A calendar date, with its year only if that is not the current one. */
export const Day = ({ on }: { on: string }) => {
  const isThisYear = new Date(on).getUTCFullYear() === new Date().getFullYear();
  return <time dateTime={on}>{readableDate(on, isThisYear ? 'day' : 'date', useLocale())}</time>;
};
