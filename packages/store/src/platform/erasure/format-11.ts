import { formerPseudonymOf } from '@perennial/domain/platform/erasure/rules';
import { noIdentifiers } from '@perennial/domain/platform/erasure/terms';
import type { StoreContext } from '../../core/context.ts';
import { registerKey } from '../../customers/register/references.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import { unshared } from './gather.ts';
import { type ErasureRow, nextRound } from './row.ts';

/** Releases up to 0.2.0 erased by text, and listed nothing for review. An unfinished erasure sweeps again, by identity. */
export const markErasuresByText = async ({ rows, transact }: StoreContext): Promise<void> => {
  const byText = { confirmed: { $exists: true }, ownAddresses: { $exists: false } };
  for await (const row of rows.erasures.find(byText))
    await transact(async (session) => {
      const ownAddresses = await unshared(rows, session, row, row.identifiers ?? noIdentifiers);
      const marked = { ...(row.phase !== 'done' && nextRound(row)), ownAddresses, byText: true as const };
      await rows.erasures.updateOne({ _id: row._id, ...byText }, { $set: marked }, { session });
    });
};

/** Before format 11 a pseudonym contained the person's id, which is often their name. Another sweep replaces it. */
export const renewPseudonyms = async ({ rows, transact, now }: StoreContext): Promise<void> => {
  for (const _id of await rows.erasures.distinct('_id', { confirmed: { $exists: true } }))
    await transact(async (session) => {
      const old = await rows.erasures.findOne({ _id }, { session });
      if (!old) return;
      const named = {
        '_id': registerKey(old.tenant, 'people', old.person),
        'row.name': formerPseudonymOf(old.person),
      };
      if (!(await rows.registers.findOne(named, { session }))) return;
      const isReviewed = old.phase === 'done' && !old.review?.open;
      const row: ErasureRow = {
        ...old,
        ...nextRound(old),
        ...(isReviewed && {
          isReviewed,
          identifiers: noIdentifiers,
          ownAddresses: noIdentifiers,
        }),
        phase: 'running',
        state: 'queued',
        step: 'register',
        dueAt: now(),
      };
      await rows.erasures.replaceOne({ _id }, row, { session, ignoreUndefined: true });
      await syncJob(rows, session, 'erasure', jobOfRow(row), row);
    });
};
