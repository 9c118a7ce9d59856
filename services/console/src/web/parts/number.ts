/** Formats numbers with digit grouping. */
import { useLocale } from '../i18n/hooks.ts';

const formats = { 'zh-CN': new Intl.NumberFormat('zh-CN'), 'en': new Intl.NumberFormat('en-GB') };

export const useNumber = (): ((value: number) => string) => {
  const locale = useLocale();
  return (value) => formats[locale].format(value);
};
