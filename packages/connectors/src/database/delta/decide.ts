/** Pure logic that decides which target rows to delete, write or quarantine. */

import { msg } from '@perennial/messages/message';
import type { Mapped, WantedRow } from './map-changes.ts';
import { collisionRule, type Entry, type HeldRow } from './quarantine.ts';

export type Decision = {
  write: readonly WantedRow[];
  /** Target keys to delete, as JSON. */
  remove: readonly string[];
  held: readonly HeldRow[];
};

const json = (key: readonly string[]): string => JSON.stringify(key);

/**
 * A quarantined row does not own its target key, which another row may hold. Only its before-image can
 * identify a target row that it owns, and only if it was not quarantined for a key collision.
 */
const ownsNothing = (entries: readonly Entry[], keyAlone: boolean): boolean =>
  entries.length > 0 && (keyAlone || entries.some((entry) => entry.rules.includes(collisionRule)));

/** Target keys that the changed rows may occupy, except those known to belong to another row. */
export const releasedBy = (
  mapped: Mapped,
  entries: ReadonlyMap<string, readonly Entry[]>,
  owners: ReadonlyMap<string, string>,
): Set<string> =>
  new Set(
    [...mapped.before].flatMap(([source, keys]) =>
      ownsNothing(entries.get(source) ?? [], mapped.keyAlone)
        ? []
        : keys.map(json).filter((key) => (owners.get(key) ?? source) === source),
    ),
  );

export type Found = {
  /** Open and waived entries of the quarantine, by source key. */
  entries: ReadonlyMap<string, readonly Entry[]>;
  /** Keys of the target that are taken now. */
  there: ReadonlySet<string>;
  /** Keys of a shared table whose rows are of another origin. */
  foreign?: ReadonlySet<string>;
  /** Keys of pending deletes. */
  pending: ReadonlySet<string>;
  /** Source key by target key, where known. */
  owners: ReadonlyMap<string, string>;
};

export const decide = (mapped: Mapped, { entries, there, pending, owners, foreign }: Found): Decision => {
  const released = releasedBy(mapped, entries, owners);
  const write = new Map<string, WantedRow>();
  const held = [...mapped.held];
  const taken = ({ source }: WantedRow, key: string): boolean => {
    if (write.has(key) || foreign?.has(key)) return true;
    if (!there.has(key) || pending.has(key) || released.has(key)) return false;
    // A quarantined row was never written, so an existing row with its key belongs to another source row.
    return entries.has(source) || (owners.get(key) ?? source) !== source;
  };
  for (const row of mapped.wanted) {
    const key = json(row.key);
    if (taken(row, key))
      held.push({
        key: row.source,
        ...row.sent,
        reasons: [{ rule: collisionRule, ...msg('row.duplicateKey') }],
      });
    else write.set(key, row);
  }
  const remove = [...new Set([...released, ...pending])].filter((key) => there.has(key) && !write.has(key));
  return { write: [...write.values()], remove, held };
};
