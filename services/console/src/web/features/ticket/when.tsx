import { useMe } from '../../api/me.ts';
import { useLocale } from '../../i18n/hooks.ts';
import { useInstant, zoneOptions } from '../../parts/instant.tsx';

const formats = new Map<string, Intl.DateTimeFormat>();

/** An instant of this year without the year, for dense lists. */
export const When = ({ at }: { at: string }) => {
  const locale = useLocale() === 'zh-CN' ? 'zh-CN' : 'en-GB';
  const { timeZone } = useMe();
  const full = useInstant()(at);
  const key = `${locale} ${timeZone}`;
  const short =
    formats.get(key) ??
    new Intl.DateTimeFormat(locale, {
      ...zoneOptions(timeZone),
      month: 'short',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
    });
  formats.set(key, short);
  const date = new Date(at);
  return (
    <time dateTime={at} title={full}>
      {date.getFullYear() === new Date().getFullYear() ? short.format(date) : full}
    </time>
  );
};
