/** An instant in the reader's own zone; the whole of it is in the title and for machines. */

import { useMe } from '../features/identity/me.ts';
import { useLocale } from '../i18n/hooks.ts';

const formats = new Map<string, Intl.DateTimeFormat>();

const formatOf = (locale: string, timeZone: string): Intl.DateTimeFormat => {
  const key = `${locale} ${timeZone}`;
  const known = formats.get(key);
  if (known) return known;
  const made = new Intl.DateTimeFormat(locale, { timeZone, dateStyle: 'medium', timeStyle: 'short' });
  formats.set(key, made);
  return made;
};

export const Instant = ({ at }: { at: string }) => {
  const locale = useLocale();
  const { timeZone } = useMe();
  return (
    <time dateTime={at} title={at}>
      {formatOf(locale === 'zh-CN' ? 'zh-CN' : 'en-GB', timeZone).format(new Date(at))}
    </time>
  );
};
