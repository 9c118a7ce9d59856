/** Maps captured changes to the desired target rows, without writing anything. */
import type { Notice, RowMapper, TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import { StoppedByRule } from '../load/map-chunk.ts';
import type { ReadSpec, SourceRow } from '../ports.ts';
import type { Change } from './ports.ts';
import type { HeldRow } from './quarantine.ts';
import type { FoundRow } from './rows-by-key.ts';
import { type KeyOf, NeedsOldRow } from './target-key.ts';

export type WantedRow = {
  /** JSON of the source's key. */
  source: string;
  key: readonly string[];
  row: TargetRow;
  splits: readonly { into: string; row: TargetRow }[];
  sent: { row: SourceRow; raw: Uint8Array };
  /** Corrections and warnings from rules. */
  notices: readonly Notice[];
};

export type Mapped = {
  /** Source keys that changed or were returned by the lookup. */
  keys: readonly (readonly string[])[];
  /** In source order. Two rows may have the same target key. */
  wanted: readonly WantedRow[];
  held: readonly HeldRow[];
  /** Target keys that each row may currently have, by source key. */
  before: ReadonlyMap<string, readonly (readonly string[])[]>;
  /** Whether the source key alone determines the target key. */
  keyAlone: boolean;
};

export type MapChanges = {
  spec: ReadSpec;
  mapper: RowMapper;
  keyOf: KeyOf;
  upsertColumns: number;
};

const beforeOf = ({ spec, keyOf }: MapChanges, { key, op, old }: Change): (readonly string[])[] => {
  const target = keyOf(key, old);
  if (target === null) return [];
  if (target !== 'needs-old') return [target];
  // An inserted row has no previous target key.
  if (op === 'insert') return [];
  throw new NeedsOldRow(spec.table);
};

/** `retry`: the rows are unchanged quarantined rows that are being retried. */
export const mapChanges = (
  job: MapChanges,
  changes: readonly Change[],
  found: readonly FoundRow[],
  retry = false,
): Mapped => {
  const { spec, mapper, keyOf, upsertColumns } = job;
  const keys = new Map<string, readonly string[]>();
  const before = new Map<string, (readonly string[])[]>();
  const keyAlone = changes.every(({ key }) => keyOf(key) !== 'needs-old');
  for (const change of changes) {
    const source = JSON.stringify(change.key);
    keys.set(source, change.key);
    const own = retry && !keyAlone ? [] : beforeOf(job, change);
    before.set(source, [...(before.get(source) ?? []), ...own]);
  }
  const wanted: WantedRow[] = [];
  const held: HeldRow[] = [];
  for (const { key, row, raw } of found) {
    const source = JSON.stringify(key);
    keys.set(source, key);
    const outcome = mapper.map(row);
    if (outcome.kind === 'stopped')
      throw new StoppedByRule(spec.table, outcome.rejection.rule, outcome.rejection);
    if (outcome.kind === 'rejected') held.push({ key: source, row, raw, reasons: outcome.rejections });
    else
      wanted.push({
        source,
        key: outcome.row.slice(0, upsertColumns).map((value) => value ?? ''),
        row: outcome.row,
        splits: outcome.splits,
        sent: { row, raw },
        notices: outcome.notices,
      });
  }
  return { keys: [...keys.values()], wanted, held, before, keyAlone };
};
