import { differenceLines, noticeLines } from '@perennial/compose/correction';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Corrects, Standing } from '@perennial/domain/customers/correction/rules';
import { correctionMessages } from '@perennial/messages/customers/correction';
import type { Block, PrintedDocument, Section } from '../page/model.ts';
import { failure } from '../page/sections.ts';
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

/** Puts the notice of a disproved report on its first page. The signed data and its hash stay. */
export const withNotice = (document: PrintedDocument, standing: Standing | undefined): PrintedDocument => {
  const [title, ...lines] = noticeLines(standing, document.lang);
  if (!title) return document;
  return {
    ...document,
    status: { text: document.status.text, tone: 'bad', note: title },
    summary: [{ title, lines: lines.map(failure) }, ...(document.summary ?? [])],
  };
};
