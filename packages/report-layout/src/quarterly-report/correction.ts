import { differenceLines } from '@perennial/compose/correction';
import { currencyOf } from '@perennial/domain/contract/currency';
import type { Corrects } from '@perennial/domain/correction/rules';
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { correctionMessages } from '@perennial/messages/correction';
import type { Block, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

type Report = Pick<QuarterlyReport, 'contract'> & { corrects?: Corrects | undefined };

export const correctionSection = (
  { corrects, contract }: Report,
  { lang, period }: Formatter,
): Section | undefined => {
  if (!corrects) return undefined;
  const t = correctionMessages(lang);
  const { report, reason, hash, differences } = corrects;
  return {
    title: t('title', { report: period(report) }),
    lead: reason,
    blocks: [
      ...differenceLines(differences, currencyOf(contract), lang).map(
        (text): Block => ({ kind: 'text', text }),
      ),
      { kind: 'facts', facts: [[t('original'), { text: hash, code: true }]] },
    ],
  };
};
