/** The review items of the records on one page of a sweep. */
import type { Decide } from '@perennial/domain/platform/erasure/review';
import type { ReviewCounts, ReviewKind } from '@perennial/domain/platform/erasure/rules';
import { sha256 } from '../../core/hash.ts';
import type { Owner } from './record-name.ts';
import type { ErasureItemRow, ErasureRow } from './row.ts';
import type { Work } from './work.ts';

export type ReviewList = {
  decideIn: (owner: Owner) => Decide;
  /** The kind of the item that lists this value, if any does. */
  kindOf: (record: string, value: string) => ReviewKind | undefined;
  /** Whether an earlier page has found the record to be the person's ticket. */
  isOwn: (record: string) => boolean;
  save: () => Promise<void>;
};

/**
 * A decision holds for one value in one record, so an edited text is reviewed again. The id outlives the value, and has
 * only 24 bits of its hash: too few to single out an ID card or phone number.
 */
const idOf = (record: string, value: string): string =>
  sha256(record).slice(0, 12) + sha256(`${record} ${value}`).slice(0, 6);

export const loadReviewList = async (
  { rows, session, row: { tenant, person, round, isReviewed } }: Pick<Work, 'rows' | 'session' | 'row'>,
  records: string[],
): Promise<ReviewList> => {
  const stored = await rows.erasureItems
    .find({ tenant, person, record: { $in: [...new Set(records)] } }, { session })
    .toArray();
  const items = new Map(stored.map((item) => [item.id, item]));
  const own = new Set(stored.filter(({ kind }) => kind === 'entry').map(({ record }) => record));
  const found: ErasureItemRow[] = [];
  return {
    decideIn:
      (owner) =>
      ({ value, ...candidate }) => {
        const id = idOf(owner.record, value);
        const known = items.get(id);
        if (known && known.state !== 'open') return known.state === 'kept' ? undefined : known.kind;
        if (isReviewed || known?.round === round) return undefined;
        const item: ErasureItemRow = {
          _id: `${tenant}/${person}/${id}`,
          tenant,
          person,
          id,
          ...owner,
          ...candidate,
          state: 'open',
          round,
        };
        items.set(id, item);
        found.push(item);
        return undefined;
      },
    kindOf: (record, value) => (items.size === 0 ? undefined : items.get(idOf(record, value))?.kind),
    isOwn: (record) => own.has(record),
    async save() {
      if (found.length === 0) return;
      // A ticket has only the hashes of its files.
      for (const item of found.filter(({ kind }) => kind === 'file')) {
        const file = await rows.attachments.findOne({ _id: `${tenant}/${item.excerpt}` }, { session });
        item.excerpt = file?.meta.name ?? item.excerpt;
      }
      await rows.erasureItems.bulkWrite(
        found.map((item) => ({ replaceOne: { filter: { _id: item._id }, replacement: item, upsert: true } })),
        { session },
      );
    },
  };
};

export const countItems = async (
  { rows, session }: Pick<Work, 'rows' | 'session'>,
  { tenant, person }: ErasureRow,
): Promise<ReviewCounts> => {
  const counts = { open: 0, ticked: 0, erased: 0, kept: 0 };
  for await (const { state } of rows.erasureItems.find(
    { tenant, person },
    { session, projection: { state: 1 } },
  ))
    counts[state] += 1;
  return counts;
};
