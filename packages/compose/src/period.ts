import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';

/** A period's name in words, such as `2026 年第 3 季度`. Any other text is returned unchanged. */
export const periodText = (name: string, locale: Locale): string => {
  const t = layoutMessages(locale);
  const [, original, number] = /^(\d{4}.*)-c(\d+)$/.exec(name) ?? [];
  if (original && number) return t('period.corrected', { period: periodText(original, locale), number });
  const [, from, to] = /^([\d-]{10})\.\.([\d-]{10})$/.exec(name) ?? [];
  if (from && to) return t('period.range', { from, to });
  const [, year, quarter, month] = /^(\d{4})(?:-Q(\d)|-(\d\d))?$/.exec(name) ?? [];
  if (!year) return name;
  if (quarter) return t('period.quarter', { year, quarter });
  return month ? t('period.month', { year, month }) : t('period.year', { year });
};
