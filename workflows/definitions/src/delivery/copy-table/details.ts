/** A table copy's current details in Temporal UI. */

import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { type DetailsWriter, detailsWriter } from '../../platform/flow/details.ts';
import type { TableProgress } from '../migration/table-progress.ts';
import type { CopyTableInput } from './contract.ts';

export const rowCountsText = (
  { t }: DetailsWriter,
  { read, written, quarantined, merged }: RowCounts,
): string =>
  t(
    `读取 ${read}，写入 ${written}，隔离 ${quarantined}，合并 ${merged}`,
    `${read} read, ${written} written, ${quarantined} quarantined, ${merged} merged`,
  );

type Status = {
  state: TableProgress['state'];
  paused: boolean;
  counts: RowCounts;
  reason?: string | undefined;
};

export const currentDetails = (
  { no, load, table }: Pick<CopyTableInput, 'no' | 'load' | 'table'>,
  { state, paused, counts, reason }: Status,
  now: number,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  return w.render(
    [no, load, table],
    [
      [
        w.t('状态', 'State'),
        paused && state === 'copying' ? w.name('runState', 'paused') : w.name('tableState', state),
      ],
      [w.t('行', 'Rows'), rowCountsText(w, counts)],
      [w.t('原因', 'Reason'), reason && w.finding(reason), true],
    ],
    now,
  );
};
