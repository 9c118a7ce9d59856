/** Maps the first rows of an entry as a load would, and writes nothing. */

import type { RowBatch } from '@perennial/connectors/database/ports';
import { lookupKey } from '@perennial/domain/delivery/migration/expression/lookup';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import type { Rejection, RowOutcome, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { invalidField } from '@perennial/domain/errors';
import { coded, msg } from '@perennial/messages/message';
import { ApplicationFailure } from '@temporalio/activity';
import { linksOf } from '../migration/mapping/references.ts';
import { firstSheetRows, plainColumns } from '../migration/mapping/sheet-rows.ts';
import { type OpenTable, openTable } from '../migration/open-table.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { firstRows, maxRows, sampleText } from './sample-rows.ts';

type Preview = Jobs['preview-rows']['answers'];

const maxTried = 10_000;

const rejected = (reason: Rejection): RowOutcome => ({ kind: 'rejected', rejections: [reason] });

/** Returns a function that tells which of a sheet row's keys the sheets that it refers to lack. */
const referenceChecker = async (run: OpenRun, { table, spec }: OpenTable) => {
  const references: { parent: string; places: number[]; known: Map<string, number> }[] = [];
  for (const { parent, key } of linksOf(run.plan, table)) {
    const oldKey = parent.columns.flatMap(({ value }) => ('newId' in value ? value.newId : []));
    const known = await firstSheetRows(run, parent, plainColumns(oldKey));
    const places = plainColumns(key)?.map((column) => spec.columns.indexOf(column));
    // A table's rules may change its keys.
    if (places && known.size > 0 && !table.rules && !parent.rules)
      references.push({ parent: parent.from, places, known });
  }
  return (row: SourceRow): Rejection | undefined => {
    for (const { parent, places, known } of references) {
      const key = places.map((place) => row[place]);
      if (key.every((part) => typeof part === 'string') && !known.has(lookupKey(key)))
        return { rule: 'reference', ...msg('mapping.keyNotInSheet', { key: key.join(' + '), parent }) };
    }
    return undefined;
  };
};

/** Returns a function that maps a row. It repeats no key, and returns undefined for a row that is merged into an earlier one. */
const rowMapper = async (run: OpenRun, open: OpenTable) => {
  const {
    table,
    mapper,
    writes: [{ upsertKey }],
  } = open;
  const unknownKeyIn = await referenceChecker(run, open);
  const keys = new Set<string>();
  return (batch: RowBatch, index: number): RowOutcome | undefined => {
    const fault = batch.fault?.(index) ?? unknownKeyIn(batch.row(index));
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
  const map = await rowMapper(run, open);
  const columns = [...open.mapper.targetColumns];
  const preview: Preview = { columns, rows: [], tried: 0, faulty: 0, rejected: [] };
  for await (const [batch, index] of firstRows(run.source, open.spec, maxTried)) {
    preview.tried += 1;
    const outcome = map(batch, index);
    if (outcome?.kind === 'written') {
      if (preview.rows.length < maxRows) preview.rows.push(outcome.row.map(sampleText));
    } else if (outcome) {
      preview.faulty += 1;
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
