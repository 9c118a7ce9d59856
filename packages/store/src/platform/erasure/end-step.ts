/** What is left when everything was swept: open work that names the person, and what stays by law. */

import { type Retained, type RetainedKind, retainedWhy } from '@perennial/domain/platform/erasure/rules';
import { noIdentifiers } from '@perennial/domain/platform/erasure/terms';
import { collectionNamed } from './record-name.ts';
import { countItems } from './review-list.ts';
import { type ErasureRow, nextRound } from './row.ts';
import { planChanges, treatmentOf } from './sweep-step.ts';
import { ofTicket, type Sweep } from './sweeps.ts';
import type { Treatments } from './treatments.ts';
import type { Done, Work } from './work.ts';

/** How often it is looked whether open work was archived. */
export const lookEveryMs = 3_600_000;

const retainedOf = (what: RetainedKind, count?: number): Retained => ({
  what,
  ...(count === undefined ? {} : { count }),
  why: retainedWhy[what],
});

const always = ['audit-events', 'roles-and-training', 'attachment-bytes', 'workflow-histories'] as const;

const cleanReasons = ({ asked, confirmed }: ErasureRow, { terms, pseudonym }: Work): Partial<ErasureRow> => {
  const clean = <T extends { reason?: string }>(step: T): T => {
    const { reason } = step;
    return reason === undefined ? step : { ...step, reason: terms.replaceIn(reason, pseudonym) };
  };
  return { asked: clean(asked), ...(confirmed === undefined ? {} : { confirmed: clean(confirmed) }) };
};

const stillOpen = ({ rows, session, row: { openTickets = [] } }: Work) =>
  rows.tickets.find({ _id: { $in: openTickets } }, { session }).toArray();

export const end = async (work: Work): Promise<Done> => {
  const { rows, session, row, now } = work;
  const { tenant, person, round, blocked = [] } = row;
  const open = await stillOpen(work);
  const unswept = blocked.map(({ record }) => record);
  const remaining = [...new Set([...open.map(({ record }) => `ticket/${record.no}`), ...unswept])];
  // This round did not find them again: their texts were edited or deleted.
  await rows.erasureItems.deleteMany({ tenant, person, state: 'open', round: { $ne: round } }, { session });
  await rows.erasureItems.updateMany(
    { tenant, person, state: 'ticked', record: { $nin: unswept } },
    { $set: { state: 'erased' }, $unset: { excerpt: '' } },
    { session },
  );
  const review = await countItems(work, row);
  const isFinal = remaining.length === 0 && review.open === 0;
  if (isFinal)
    await rows.erasureItems.updateMany({ tenant, person }, { $unset: { excerpt: '' } }, { session });
  const counted = [
    retainedOf('unreviewed', review.open),
    retainedOf('kept-on-review', review.kept),
    retainedOf('signatures', row.kept.signatures),
    retainedOf('signature-challenges', row.kept['signature-challenges']),
  ].filter(({ count }) => count);
  const retained = [
    ...counted,
    ...always.map((what) => retainedOf(what)),
    ...(isFinal ? [] : [retainedOf('search-terms')]),
  ];
  const set: Partial<ErasureRow> = {
    ...cleanReasons(row, work),
    remaining,
    openTickets: open.map(({ _id }) => _id),
    retained,
    review,
    rev: row.rev + 1,
    ...(isFinal && { identifiers: noIdentifiers, ownAddresses: noIdentifiers, streams: [], tickets: [] }),
  };
  return remaining.length === 0
    ? { set: { ...set, phase: 'done', state: 'done', doneAt: row.doneAt ?? now } }
    : { set: { ...set, phase: 'waiting', step: 'look', dueAt: now + lookEveryMs } };
};

/** Starts another round once a blocked row is archived, closed or edited. */
export const look =
  (treatments: Treatments) =>
  async (work: Work): Promise<Done> => {
    const { rows, session, row, now } = work;
    const open = await stillOpen(work);
    // A write that was under way during the sweep may have restored the values.
    const restored = (await planChanges('tickets', open, ofTicket as Sweep<object>, work)).changes;
    if (open.length < (row.openTickets?.length ?? 0) || restored.length > 0) return { set: nextRound(row) };
    for (const [name, waiting] of Map.groupBy(row.blocked ?? [], ({ collection }) => collection)) {
      const treatment = treatmentOf(treatments, name);
      const page = await collectionNamed(rows, name)
        .find({ _id: { $in: waiting.map(({ id }) => id) } }, { session })
        .toArray();
      const changes = 'sweep' in treatment ? (await planChanges(name, page, treatment, work)).changes : [];
      if (changes.filter(({ blocked }) => blocked).length < waiting.length) return { set: nextRound(row) };
    }
    return { set: { step: 'look', dueAt: now + lookEveryMs } };
  };
