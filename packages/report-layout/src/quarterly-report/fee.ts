/** How next year's fee follows from the report, step by step: whoever argues about it sees which figure says what. */

import { feeLines, feeSteps } from '@perennial/compose/quarterly-report/fee';
import type { FeeAdjustment } from '@perennial/domain/billing/fee/rules';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

type Basis = Pick<QuarterlyReport, 'contract'> & {
  period: { name: string };
  feeAdjustment?: FeeAdjustment | undefined;
};

export const feeSection = ({ feeAdjustment, contract, period }: Basis, fmt: Formatter): Section => {
  const title = fmt.t('feeAdjustment');
  const source = fmt.contract(contract);
  if (!feeAdjustment) return { title, blocks: [emptyText(fmt.t('noFormula'))] };
  const lines = feeLines(feeAdjustment, fmt);
  return {
    title,
    together: true,
    lead: fmt.t(period.name.length === 4 ? 'feeLeadYear' : 'feeLead'),
    blocks: [
      {
        kind: 'table',
        caption: `${fmt.t('feeFormula')}: ${source}`,
        columns: [
          { title: fmt.t('feeTerm'), share: 26 },
          { title: fmt.t('feeFigure'), share: 24 },
          { title: fmt.t('feeBand') },
          { title: fmt.t('feeEffect'), align: 'end', share: 14 },
        ],
        rows: feeSteps(feeAdjustment, fmt),
      },
      {
        kind: 'table',
        columns: [
          { title: fmt.t('feeStep'), share: 24 },
          { title: fmt.t('feeHow') },
          { title: fmt.t('feeResult'), align: 'end', share: 22, primary: true },
        ],
        rows: lines.slice(0, -1),
        total: lines.at(-1) ?? [],
      },
    ],
  };
};
