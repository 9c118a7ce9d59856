import type { Locale } from '../translate.ts';

/** For a person, site or record that has no time zone of its own. */
export const defaultTimeZone = 'Asia/Shanghai';

/** The time zone of this device or process. */
export const systemTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** A time zone in words, such as `中国标准时间`. */
export const zoneName = (timeZone: string, locale: Locale): string =>
  new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: 'longGeneric' })
    .formatToParts()
    .find(({ type }) => type === 'timeZoneName')?.value ?? timeZone;
