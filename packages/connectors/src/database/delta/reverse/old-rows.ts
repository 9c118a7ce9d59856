/** Finds the old-system row that corresponds to a new-system row. */
import type { NewRow } from '@perennial/domain/delivery/migration/back/rules';
import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import type { SourcePort } from '../../ports.ts';
import { type Entry, entriesOf } from '../quarantine.ts';
import { type Dialect, rowsByKey } from '../rows-by-key.ts';
import { cleansedKeysOf } from './cleansed-keys.ts';
import { json, type ReverseTable, type Touched } from './reverse-table.ts';

export type OldSide = {
  run: string;
  source: SourcePort;
  dialect?: Dialect;
  /** The new system's database, which holds the ledger. */
  ledger: pg.Client;
  signal: AbortSignal;
};

/** `held`: its quarantine entries. A row that has any was never migrated. */
export type OldRow = { key: readonly string[]; row: SourceRow; held: readonly Entry[] };

const guessesOf = (
  { mapper, main }: ReverseTable,
  { key, noted }: Touched,
  now: NewRow | undefined,
): string[][] => {
  const { noted: columns, oldKey } = mapper.key;
  const row = now && columns.map((name) => now.row[main.columns.indexOf(name)] ?? null);
  const all = [...noted, ...(row === undefined ? [] : [row])];
  // A split row changed and its parent is deleted. The parent's own change supplies the missing values.
  const values = all.length === 0 && columns.length === key.length ? [key] : all;
  return values.flatMap((one) => {
    const guess = oldKey(one);
    return guess === undefined ? [] : [[...guess]];
  });
};

/** Rows of the old system with one of these keys, by the new key that the plan makes of each. */
const find = async (
  { run, source, ledger, signal, dialect }: OldSide,
  { name, spec, mapper, main, unique }: ReverseTable,
  guesses: ReadonlyMap<string, { old: readonly string[]; key: string }>,
): Promise<Map<string, OldRow[]>> => {
  const asked = [...guesses.values()].map(({ old }) => old);
  if (asked.length === 0) return new Map();
  const rows = await rowsByKey(source, spec, asked, {
    signal,
    repeated: !unique,
    ...(dialect === undefined ? {} : { dialect }),
  });
  const held = await entriesOf(
    ledger,
    { run, name },
    spec.key,
    rows.map(({ key }) => key),
  );
  const found = new Map<string, OldRow[]>();
  for (const { key, row } of rows) {
    const outcome = mapper.forward.map(row);
    // A row that fails to map still occupies its key and would conflict with an insert.
    const newKey =
      outcome.kind === 'written'
        ? json(outcome.row.slice(0, main.key.length).map(String))
        : (guesses.get(json(key))?.key ?? '');
    found.set(newKey, [...(found.get(newKey) ?? []), { key, row, held: held.get(json(key)) ?? [] }]);
  }
  return found;
};

/** Keyed by the new key as JSON. Prefers the migrated row over quarantined rows with the same key. */
export const oldRowsOf = async (
  side: OldSide,
  table: ReverseTable,
  touched: readonly Touched[],
  now: ReadonlyMap<string, NewRow>,
): Promise<Map<string, OldRow>> => {
  const guesses = new Map(
    touched.flatMap((one) => {
      const key = json(one.key);
      return guessesOf(table, one, now.get(key)).map((old) => [json(old), { old, key }] as const);
    }),
  );
  const found = await find(side, table, guesses);
  const missing = touched
    .map(({ key }) => json(key))
    .filter((key) => !found.get(key)?.some(({ held }) => held.length === 0));
  const cleansed = await cleansedKeysOf(side.ledger, side.run, table, missing, side);
  for (const [key, rows] of await find(
    side,
    table,
    new Map(cleansed.map((old) => [json(old), { old, key: '' }])),
  ))
    found.set(key, [...(found.get(key) ?? []), ...rows]);
  return new Map(
    touched.flatMap(({ key }): [string, OldRow][] => {
      const rows = found.get(json(key)) ?? [];
      const row = now.get(json(key));
      // Rows without a unique key are matched by content.
      const alike =
        rows.length > 1 && row && rows.find((old) => table.mapper.put(old.row, row).kind === 'same');
      const one = alike || (rows.find(({ held }) => held.length === 0) ?? rows[0]);
      return one === undefined ? [] : [[json(key), one]];
    }),
  );
};
