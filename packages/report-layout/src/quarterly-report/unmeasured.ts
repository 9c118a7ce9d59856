import { unlistedLines } from '@perennial/compose/unmeasured';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { openingMessages } from '@perennial/messages/contracts/opening';
import type { Block, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

export const unmeasuredSection = (
  report: Pick<QuarterlyReport, 'contract' | 'unmeasured' | 'workDone'>,
  { lang, name }: Formatter,
): Section | undefined =>
  report.unmeasured && {
    title: openingMessages(lang)('section'),
    appendix: true,
    blocks: unlistedLines(report, lang, (id) => name('module', id)).map(
      (text): Block => ({ kind: 'text', text }),
    ),
  };
