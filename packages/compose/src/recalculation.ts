import type { RecalculationLine } from '@perennial/domain/contracts/recalculation/schema';
import { recalculationMessages } from '@perennial/messages/contracts/recalculation';
import { signedAmountText } from '@perennial/messages/format/money';
import type { Locale } from '@perennial/messages/translate';

type Listed = { currency: string; lines: readonly RecalculationLine[]; signedAt?: unknown };

export const recalculationLines = ({ currency, lines, signedAt }: Listed, locale: Locale): string[] => {
  const t = recalculationMessages(locale);
  return lines.map(({ kind, subject, period, before, after, needsSignature }) => {
    const line = t(kind, {
      subject,
      period,
      before: signedAmountText(before, currency, locale),
      after: signedAmountText(after, currency, locale),
    });
    return needsSignature && signedAt === undefined ? t('waiting', { line }) : line;
  });
};
