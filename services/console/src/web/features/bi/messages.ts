import { biMessages } from '@perennial/messages/bi';
import { bi as en } from '@perennial/messages/en/pages/bi';
import { translator } from '@perennial/messages/translate';
import { bi as zhCN } from '@perennial/messages/zh-CN/pages/bi';
import { useLocale, useMessages } from '../../i18n/hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, and those that they share with reports. */
export const useBiT = () => [useMessages(pageMessages), useMessages(biMessages)] as const;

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
