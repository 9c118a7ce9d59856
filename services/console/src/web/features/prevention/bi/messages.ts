import { readableDate } from '@perennial/messages/format/time';
import { useLocale } from '../../../i18n/hooks.ts';

/** Formats `2026-07`, with its year or without. */
export const useMonth = (): ((month: string, short?: boolean) => string) => {
  const locale = useLocale();
  return (month, short) => readableDate(`${month}-01`, short ? 'month' : 'yearMonth', locale);
};

export const icon = { 'size': 16, 'stroke': 1.75, 'aria-hidden': true } as const;
