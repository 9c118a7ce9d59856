import type { Scope } from '@perennial/domain/scope/rules';
import { begin } from '../erasure/begin.ts';
import { findPerson } from '../erasure/find-person.ts';
import { note } from '../erasure/note.ts';
import { sweepAgain } from '../erasure/review.ts';
import type { ErasureRow } from '../erasure/row.ts';
import { firstStep } from '../erasure/steps.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import type { Reapplied, Sides } from './reapply-access.ts';

const reason = 'Reapplied after a restore';

const confirmed = { phase: { $nin: ['asked', 'cancelled'] as ErasureRow['phase'][] } };

/** Copies the review decisions that the backup lacks, and returns their number. */
const copyDecisions = async (
  { replaced, restored }: Sides,
  { tenant, person }: ErasureRow,
): Promise<number> => {
  let count = 0;
  for await (const item of replaced.rows.erasureItems.find({ tenant, person, state: { $ne: 'open' } })) {
    const { _id, state } = item;
    if (await restored.rows.erasureItems.findOne({ _id, state })) continue;
    await restored.rows.erasureItems.replaceOne(
      { _id },
      { ...item, state: state === 'kept' ? state : 'ticked' },
      { upsert: true },
    );
    count += 1;
  }
  return count;
};

/**
 * Queues again every erasure that was confirmed or reviewed after the backup. `unknown` are
 * persons whom the backup does not have, so that nothing says which names to look for.
 */
export const reapplyErasures = async (
  sides: Sides,
  scope: Scope,
): Promise<{ reapplied: Reapplied[]; unknown: string[] }> => {
  const { replaced, restored } = sides;
  const { tenant } = scope;
  const { rows, transact, now } = restored;
  const reapplied: Reapplied[] = [];
  const unknown: string[] = [];
  for (const later of await replaced.rows.erasures.find({ tenant, ...confirmed }).toArray()) {
    const { _id, person } = later;
    const known = await rows.erasures.findOne({ _id, ...confirmed });
    if (known) {
      if ((await copyDecisions(sides, later)) === 0) continue;
      await transact(async (session) => {
        const row = await sweepAgain(restored, session, known);
        await note(rows, session, row, scope, { action: 'reviewed', at: now(), reason });
      });
      reapplied.push({ tenant, record: `erasure/${person}`, action: 'erasure.reviewed' });
      continue;
    }
    const found = await transact((session) => findPerson({ rows, session, tenant }, person));
    if (found?.person.id !== person) {
      unknown.push(person);
      continue;
    }
    await copyDecisions(sides, later);
    await transact(async (session) => {
      const asked: ErasureRow = {
        _id,
        tenant,
        person,
        asked: later.asked,
        confirmed: later.confirmed,
        rev: later.rev,
        phase: 'asked',
        state: 'idle',
        dueAt: 0,
        attempts: 0,
        round: 0,
        step: firstStep,
        after: '',
        counts: {},
        remaining: [],
        retained: [],
        kept: {},
        streams: [],
        accounts: [],
      };
      const row = await begin(restored, session, scope, asked, found);
      await rows.erasures.replaceOne({ _id }, row, { session, upsert: true });
      await syncJob(rows, session, 'erasure', jobOfRow(row), row);
      await note(rows, session, row, scope, {
        action: 'confirmed',
        at: now(),
        reason,
      });
    });
    reapplied.push({ tenant, record: `erasure/${person}`, action: 'erasure.confirmed' });
  }
  return { reapplied, unknown };
};
