import type { Field, RowMapper } from '@perennial/domain/migration/row/rules';
import { english } from '@perennial/messages/message';
import type { ReadSpec } from '../ports.ts';

/**
 * The target's key of a source row that may be gone, from its key and, where the source tells, the row before. `null`:
 * such a row was never written. `needs-old`: the key alone does not say it.
 */
export type KeyOf = (
  key: readonly string[],
  old?: Readonly<Record<string, Field>>,
) => readonly string[] | null | 'needs-old';

/** The target keeps the source's key as it is. */
export const sameKey: KeyOf = (key) => key;

/** The target's key is made from the source's key and nothing else: `mapper` makes it, and no other column. */
export const keyFromKey =
  (mapper: RowMapper, { key: columns }: Pick<ReadSpec, 'key'>): KeyOf =>
  (key) => {
    const outcome = mapper.map(mapper.sourceColumns.map((column) => key[columns.indexOf(column)] ?? null));
    return outcome.kind === 'written' ? outcome.row.map((value) => value ?? '') : null;
  };

/** The target's key is made from more than the source's key: the row before is mapped. */
export const keyByMapping =
  (mapper: RowMapper, spec: ReadSpec, keyColumns: number): KeyOf =>
  (key, old) => {
    if (old === undefined) return 'needs-old';
    const outcome = mapper.map(
      mapper.sourceColumns.map((column) => {
        const at = spec.key.indexOf(column);
        return old[column] ?? (at === -1 ? null : (key[at] ?? null));
      }),
    );
    if (outcome.kind !== 'written') return null;
    return outcome.row.slice(0, keyColumns).map((value) => value ?? '');
  };

/** The source tells too little of a row that changed or vanished to find what became of it in the target. */
export class NeedsOldRow extends Error {
  constructor(table: string) {
    super(english('capture.needsOldRow', { table }));
    this.name = 'NeedsOldRow';
  }
}
