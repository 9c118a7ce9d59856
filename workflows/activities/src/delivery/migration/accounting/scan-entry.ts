/** Maps an entry's source rows again, to count what no query can: the keys that it looks up, and the rows that it merges. */
import { correctionsOf } from '@perennial/connectors/database/quarantine/corrections';
import { refusedRows } from '@perennial/connectors/database/quarantine/refused-rows';
import { settledRows } from '@perennial/connectors/database/quarantine/settled-rows';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { openTable } from '../open-table.ts';
import type { OpenRun } from '../run-context.ts';

export type ScannedRow = {
  /** `merged`: an earlier row has the same key in the target. */
  outcome: 'written' | 'merged' | 'held';
  field: (column: string) => Field | undefined;
  /** By `lookupId`, the key that the row has looked up. */
  keys: ReadonlyMap<string, string>;
};

const { signal } = new AbortController();

export const scanEntry = async (
  run: OpenRun,
  name: string,
  visit: (row: ScannedRow) => void,
): Promise<void> => {
  const keys = new Map<string, string>();
  const { table, spec, mapper } = await openTable(run, name, (id, key) => keys.set(id, key));
  const job = { ...run, name, spec };
  const settled = settledRows(await correctionsOf(job), await Array.fromAsync(refusedRows(job)));
  const keyLength = mapper.writes[0].upsertKey.length;
  const targetKeys = new Set<string>();
  for await (const batch of run.source.read(spec, {}, signal))
    batch.each((read) => {
      const row = settled.asWritten(read);
      keys.clear();
      const mapped = mapper.map(row ?? read);
      const field: ScannedRow['field'] = (column) => (row ?? read)[spec.columns.indexOf(column)];
      if (!row || mapped.kind !== 'written') return visit({ outcome: 'held', field, keys });
      const key = table.mergeOn && JSON.stringify(mapped.row.slice(0, keyLength));
      visit({ outcome: key && targetKeys.has(key) ? 'merged' : 'written', field, keys });
      if (key) targetKeys.add(key);
    });
};
