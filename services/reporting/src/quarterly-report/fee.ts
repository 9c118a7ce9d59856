/** How next year's fee follows from the report, step by step: whoever argues about it sees which figure says what. */
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { feeLines, feeSteps } from '@perennial/i18n/quarterly-report/fee';
import type { Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

export const feeSection = ({ feeAdjustment, contract, period }: QuarterlyReport, say: Sayer): Section => {
  const title = say.word('feeAdjustment');
  const source = `${contract.id}, ${say.word('version')} ${contract.version}`;
  if (!feeAdjustment)
    return { title, blocks: [{ kind: 'text', text: `${say.word('noFormula')} (${source})` }] };
  const lines = feeLines(feeAdjustment, say);
  return {
    title,
    together: true,
    lead: say.word(period.name.length === 4 ? 'feeLeadYear' : 'feeLead'),
    blocks: [
      {
        kind: 'table',
        caption: `${say.word('feeFormula')}: ${source}`,
        columns: [
          { title: say.word('feeTerm'), share: 26 },
          { title: say.word('feeFigure'), share: 24 },
          { title: say.word('feeBand') },
          { title: say.word('feeEffect'), align: 'end', share: 14 },
        ],
        rows: feeSteps(feeAdjustment, say),
      },
      {
        kind: 'table',
        columns: [
          { title: say.word('feeStep'), share: 24 },
          { title: say.word('feeHow') },
          { title: say.word('feeResult'), align: 'end', share: 22 },
        ],
        rows: lines.slice(0, -1),
        total: lines.at(-1) ?? [],
      },
    ],
  };
};
