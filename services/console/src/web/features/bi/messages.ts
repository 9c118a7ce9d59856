import { useLocale } from '../../i18n/hooks.ts';

/** Formats `2026-07`, with its year or without. */
export const useMonth = (): ((month: string, short?: boolean) => string) => {
  const locale = useLocale() === 'zh-CN' ? 'zh-CN' : 'en';
  return (month, short) =>
    new Date(`${month}-01T00:00:00Z`).toLocaleDateString(locale, {
      timeZone: 'UTC',
      month: 'short',
      ...(!short && { year: 'numeric' }),
    });
};

export const icon = { 'size': 16, 'stroke': 1.75, 'aria-hidden': true } as const;
