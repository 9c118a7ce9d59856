import type { Field, RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { ReadSpec } from '../ports.ts';

/**
 * Derives the target key of a possibly deleted row from its source key and optional before-image. `null`: the
 * row was never written. `needs-old`: the before-image is required.
 */
export type KeyOf = (
  key: readonly string[],
  old?: Readonly<Record<string, Field>>,
) => readonly string[] | null | 'needs-old';

/** The target keeps the source's key as it is. */
export const sameKey: KeyOf = (key) => key;

/** For target keys derived only from the source key. `mapper` must produce only the key columns. */
export const keyFromKey =
  (mapper: RowMapper, { key: columns }: Pick<ReadSpec, 'key'>): KeyOf =>
  (key) => {
    const outcome = mapper.map(mapper.sourceColumns.map((column) => key[columns.indexOf(column)] ?? null));
    return outcome.kind === 'written' ? outcome.row.map((value) => value ?? '') : null;
  };

/** For target keys that depend on non-key columns: maps the before-image. */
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

/** A change lacks the before-image needed to locate its row in the target. */
export class NeedsOldRow extends CodedError {
  constructor(table: string) {
    super(msg('capture.needsOldRow', { table }));
    this.name = 'NeedsOldRow';
  }
}
