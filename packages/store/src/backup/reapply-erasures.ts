import type { Scope } from '@perennial/domain/scope/rules';
import { gather } from '../erasure/gather.ts';
import { note } from '../erasure/note.ts';
import type { ErasureRow } from '../erasure/row.ts';
import { firstStep } from '../erasure/steps.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import { registerKey } from '../register/references.ts';
import type { Reapplied, Sides } from './reapply-access.ts';

const confirmed = { phase: { $nin: ['asked', 'cancelled'] as ErasureRow['phase'][] } };

/**
 * Queues again every erasure that was confirmed after the backup; intake carries it out when it starts. `unknown` are
 * persons whom the backup's register does not have, so that nothing says which names to look for.
 */
export const reapplyErasures = async (
  { replaced, restored }: Sides,
  scope: Scope,
): Promise<{ reapplied: Reapplied[]; unknown: string[] }> => {
  const { tenant } = scope;
  const { rows, transact, now } = restored;
  const reapplied: Reapplied[] = [];
  const unknown: string[] = [];
  for (const later of await replaced.rows.erasures.find({ tenant, ...confirmed }).toArray()) {
    const { _id, person } = later;
    if (await rows.erasures.findOne({ _id, ...confirmed })) continue;
    if (!(await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) }))) {
      unknown.push(person);
      continue;
    }
    await transact(async (session) => {
      const row: ErasureRow = {
        _id,
        tenant,
        person,
        asked: later.asked,
        confirmed: later.confirmed,
        rev: later.rev + 1,
        ...(await gather(rows, session, tenant, person)),
        phase: 'running',
        state: 'queued',
        dueAt: now(),
        attempts: 0,
        round: 1,
        step: firstStep,
        after: '',
        counts: {},
        remaining: [],
        retained: [],
        kept: {},
        accounts: [],
      };
      await rows.erasures.replaceOne({ _id }, row, { session, upsert: true });
      await syncJob(rows, session, 'erasure', jobOfRow(row), row);
      await note(rows, session, row, scope, {
        action: 'confirmed',
        at: now(),
        reason: 'Reapplied after a restore',
      });
    });
    reapplied.push({ tenant, record: `erasure/${person}`, action: 'erasure.confirmed' });
  }
  return { reapplied, unknown };
};
