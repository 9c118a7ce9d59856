/** Maps the first rows of an entry as a load would, and writes nothing. */

import type { RowBatch } from '@perennial/connectors/database/ports';
import { invalidField } from '@perennial/domain/errors';
import type { Jobs } from '@perennial/domain/migration/job/rules';
import type { Rejection, RowOutcome } from '@perennial/domain/migration/row/rules';
import { coded, msg } from '@perennial/messages/message';
import { ApplicationFailure } from '@temporalio/activity';
import { type OpenTable, openTable } from '../migration/open-table.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { firstRows, maxRows, sampleText } from './sample-rows.ts';

type Preview = Jobs['preview-rows']['answers'];

const maxTried = 10_000;

const rejected = (reason: Rejection): RowOutcome => ({ kind: 'rejected', rejections: [reason] });

/** Returns a function that maps a row. It repeats no key, and returns undefined for a row that is merged into an earlier one. */
const rowMapper = ({ table, mapper, writes: [{ upsertKey }] }: OpenTable) => {
  const keys = new Set<string>();
  return (batch: RowBatch, index: number): RowOutcome | undefined => {
    const fault = batch.fault?.(index);
    const outcome = fault ? rejected(fault) : mapper.map(batch.row(index));
    if (outcome.kind !== 'written' || upsertKey.length === 0) return outcome;
    const key = JSON.stringify(outcome.row.slice(0, upsertKey.length));
    if (keys.has(key))
      return table.mergeOn ? undefined : rejected({ rule: 'key.collision', ...msg('row.duplicateKey') });
    keys.add(key);
    return outcome;
  };
};

const mapFirstRows = async (run: OpenRun, name: string): Promise<Preview> => {
  const open = await openTable(run, name);
  const map = rowMapper(open);
  const columns = [...open.mapper.targetColumns];
  const preview: Preview = { columns, rows: [], tried: 0, quarantined: 0, rejected: [] };
  for await (const [batch, index] of firstRows(run.source, open.spec, maxTried)) {
    preview.tried += 1;
    const outcome = map(batch, index);
    if (outcome?.kind === 'written') {
      if (preview.rows.length < maxRows) preview.rows.push(outcome.row.map(sampleText));
    } else if (outcome) {
      preview.quarantined += 1;
      const row = batch.sheetRow?.(index);
      const reasons = outcome.kind === 'stopped' ? [outcome.rejection] : [...outcome.rejections];
      if (preview.rejected.length < maxRows)
        preview.rejected.push({ ...(row && { place: { sheet: open.table.from, row } }), reasons });
    }
  }
  return preview;
};

/** What would stop a run, such as a column that does not exist, is an error of the request here. */
export const previewRows = (run: OpenRun, name: string): Promise<Preview> =>
  mapFirstRows(run, name).catch((error: unknown) => {
    if (!(error instanceof ApplicationFailure && error.nonRetryable)) throw error;
    throw invalidField('/plan', 'invalid', coded({ message: error.message, ...Object(error.details?.[0]) }));
  });
