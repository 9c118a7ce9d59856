import { randomUUID } from 'node:crypto';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { note } from './note.ts';

export const trainingRepository = ({ rows, transact, now }: StoreContext) => {
  const insert = async (session: Session, scope: Scope, record: TrainingRecord): Promise<TrainingRecord> => {
    const { tenant } = scope;
    const { id, person, course } = record;
    const _id = `${tenant}/${id}`;
    const known = await rows.training.findOne({ _id }, { session });
    if (known) return known.record;
    await rows.training.insertOne({ _id, tenant, person, record }, { session });
    await note(rows, session, scope, {
      type: 'training',
      id,
      action: 'training.recorded',
      at: now(),
      record,
      changes: [{ path: `/people/${person}/training`, old: null, new: course }],
    });
    return record;
  };
  const recordsOf = async (filter: object): Promise<TrainingRecord[]> =>
    (await rows.training.find(filter).sort({ _id: 1 }).toArray()).map(({ record }) => record);
  return {
    /** With an `id` that is taken, returns that record. With a `session`, joins its transaction. */
    add(
      scope: Scope,
      { id = randomUUID(), ...given }: Omit<TrainingRecord, 'id'> & { id?: string },
      session?: Session,
    ): Promise<TrainingRecord> {
      // MongoDB would store an undefined member as null.
      const record: TrainingRecord = JSON.parse(JSON.stringify({ ...given, id }));
      return session ? insert(session, scope, record) : transact((own) => insert(own, scope, record));
    },
    get: async ({ tenant }: Scope, id: string): Promise<TrainingRecord | undefined> =>
      (await rows.training.findOne({ _id: `${tenant}/${id}` }))?.record,
    /** The courses of one person, or of the whole tenant. */
    list: ({ tenant }: Scope, person?: string): Promise<TrainingRecord[]> =>
      recordsOf({ tenant, ...(person !== undefined && { person }), 'record.method': { $ne: 'reading' } }),
    /** Courses and confirmed readings. */
    find: (
      { tenant }: Scope,
      { people, course }: { people?: string[] | undefined; course?: string | undefined },
    ): Promise<TrainingRecord[]> =>
      recordsOf({
        tenant,
        ...(people && { person: { $in: people } }),
        ...(course !== undefined && { 'record.course': course }),
      }),
    /** Adds what follows a training. `fieldsOf` returns undefined to change nothing. */
    amend: (
      scope: Scope,
      id: string,
      action: string,
      fieldsOf: (old: TrainingRecord) => Pick<TrainingRecord, 'effect' | 'confirmedAt' | 'key'> | undefined,
    ): Promise<TrainingRecord | undefined> =>
      transact(async (session) => {
        const _id = `${scope.tenant}/${id}`;
        const old = (await rows.training.findOne({ _id }, { session }))?.record;
        const fields = old && fieldsOf(old);
        if (!old || !fields) return old;
        const record = { ...old, ...fields };
        await rows.training.updateOne({ _id }, { $set: { record } }, { session });
        const changes = changesOf(old, record);
        await note(rows, session, scope, { type: 'training', id, action, at: now(), record, changes });
        return record;
      }),
  };
};
