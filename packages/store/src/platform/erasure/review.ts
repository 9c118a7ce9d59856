/** Reads the review list, and records a reviewer's decisions. The next sweep applies them. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { contactSeparator } from '@perennial/domain/platform/erasure/review';
import {
  askingFault,
  type Erasure,
  type ReviewItem,
  type ReviewState,
  secondPersonFaults,
} from '@perennial/domain/platform/erasure/rules';
import {
  type Identifiers,
  noIdentifiers,
  termsOf,
  withAddresses,
} from '@perennial/domain/platform/erasure/terms';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, pairCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import { refuseOnHold } from '../retention/hold.ts';
import { note } from './note.ts';
import { countItems } from './review-list.ts';
import { type ErasureRow, nextRound, viewOf } from './row.ts';

/** A ticked contact of the person's name is the person, so its addresses are searched for too. */
const withTickedContacts = async (
  rows: Collections,
  session: Session,
  { tenant, person }: ErasureRow,
  known: Identifiers,
): Promise<Identifiers> => {
  const ticked = await rows.erasureItems
    .find({ tenant, person, kind: 'contact', state: 'ticked' }, { session })
    .toArray();
  const names = termsOf({ ...noIdentifiers, names: known.names });
  const addresses = ticked.flatMap(({ excerpt = '' }) => {
    const [name = '', ...rest] = excerpt.split(contactSeparator);
    return names.isOne(name) ? rest : [];
  });
  return withAddresses(known, addresses);
};

export const sweepAgain = async (
  { rows, now }: StoreContext,
  session: Session,
  old: ErasureRow,
): Promise<ErasureRow> => {
  const review = await countItems({ rows, session }, old);
  const row: ErasureRow = {
    ...old,
    ...nextRound(old),
    review,
    identifiers: old.identifiers && (await withTickedContacts(rows, session, old, old.identifiers)),
    phase: 'running',
    state: 'queued',
    dueAt: now(),
    doneAt: undefined,
    rev: old.rev + 1,
  };
  await rows.erasures.replaceOne({ _id: row._id }, row, { session, ignoreUndefined: true });
  await syncJob(rows, session, 'erasure', jobOfRow(row), row);
  return row;
};

export const erasureReview = (store: StoreContext) => {
  const { rows, transact, now } = store;
  return {
    /** The review list, in order of record. */
    async items(
      { tenant }: Pick<Scope, 'tenant'>,
      person: string,
      { state, limit, cursor }: { state?: ReviewState; limit: number; cursor?: string },
    ): Promise<Page<ReviewItem>> {
      const [after, id] = pairCursor(cursor) ?? ['', ''];
      const record = String(after);
      const found = await rows.erasureItems
        .find({
          tenant,
          person,
          ...(state && { state }),
          $or: [{ record: { $gt: record } }, { record, id: { $gt: id } }],
        })
        .sort({ record: 1, id: 1 })
        .limit(limit + 1)
        .toArray();
      return pageOf(
        found,
        limit,
        ({ _id, tenant: _tenant, person: _person, round: _round, ...item }) => item,
        (item) => [item.record, item.id],
      );
    },
    /** Ticks or keeps items by id, and starts another sweep. Items that it does not name stay open. */
    review: (
      scope: Scope,
      person: string,
      { erase, keep, reason }: { erase: string[]; keep: string[]; reason: string },
    ): Promise<Erasure> =>
      transact(async (session) => {
        const { tenant, actor } = scope;
        const fault = askingFault(actor, person);
        if (fault) throw new DomainError('erasure.conflict', secondPersonFaults[fault]);
        const old = await rows.erasures.findOne({ _id: tenantKey(tenant, person) }, { session });
        if (!old?.confirmed || (old.phase === 'done' && !old.review?.open))
          throw new DomainError('erasure.conflict', msg('erasure.nothingToReview', { person }));
        if (erase.length > 0) await refuseOnHold(rows, tenant, session);
        for (const [path, ids, state] of [
          ['/erase', erase, 'ticked'],
          ['/keep', keep, 'kept'],
        ] as const) {
          const filter = { _id: { $in: ids.map((id) => `${old._id}/${id}`) } };
          const found = await rows.erasureItems.find(filter, { session }).toArray();
          // A tick is final, because a sweep may have applied it already.
          const allowed = found.filter((item) => ['open', 'kept', state].includes(item.state));
          const id = ids.find((one) => !allowed.some((item) => item.id === one));
          if (id !== undefined) throw invalidField(path, 'unknown', msg('erasure.itemNotOpen', { id }));
          await rows.erasureItems.updateMany(filter, { $set: { state } }, { session });
        }
        const row = await sweepAgain(store, session, old);
        const changes = [
          { path: '/ticked', old: null, new: erase },
          { path: '/kept', old: null, new: keep },
        ];
        await note(rows, session, row, scope, { action: 'reviewed', at: now(), reason, changes });
        return viewOf(row);
      }),
  };
};
