import { systemActor } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../audit/append.ts';
import { personalValues } from '../audit/personal-values.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import { keptIds } from './ids.ts';
import { entryOf } from './note.ts';
import type { ErasureJob, Place } from './port.ts';
import { type ErasureRow, jobOf, placeOf } from './row.ts';
import { subjectOf } from './subject.ts';
import type { Done, Step } from './work.ts';

const isAt = (row: ErasureRow, place: Place): boolean => {
  const here = placeOf(row);
  return here.round === place.round && here.step === place.step && here.after === place.after;
};

/**
 * The job's step, or the first one after it that has rows. Call it before the page's transaction starts, so that its
 * snapshot includes a row that has just moved from a skipped collection to this step's, as an archived ticket does.
 */
const firstStepWithRows = async (
  steps: Step[],
  rows: Collections,
  { tenant, place }: ErasureJob,
): Promise<Step | undefined> => {
  const start = steps.findIndex(({ name }) => name === place.step);
  if (start === -1 || place.after !== undefined) return steps[start];
  for (const step of steps.slice(start)) if (!(await step.isEmpty?.(rows, tenant))) return step;
  return undefined;
};

const nextOf = (steps: Step[], step: Step, { after, set = {} }: Done): Pick<ErasureRow, 'step' | 'after'> => {
  if (after !== undefined) return { step: step.name, after };
  const following = steps[steps.indexOf(step) + 1] ?? step;
  return { step: set.step ?? following.name, after: '' };
};

const sum = (before: ErasureRow['counts'], more: NonNullable<Done['counts']>): ErasureRow['counts'] =>
  Object.fromEntries([
    ...Object.entries(before),
    ...Object.entries(more).map(([name, count]) => [name, (before[name] ?? 0) + count] as const),
  ]);

/** `erased` once, when a round has come to its end; `swept` for a page that has taken something away. */
const noteOf = (row: ErasureRow, next: ErasureRow, taken: NonNullable<Done['counts']>) => {
  const isEnd = next.rev !== row.rev;
  const counts = Object.entries(isEnd ? next.counts : taken).filter(([, count]) => count > 0);
  if (!isEnd && counts.length === 0) return undefined;
  return {
    action: isEnd ? 'erased' : 'swept',
    changes: [
      ...counts.map(([name, count]) => ({ path: `/counts/${name}`, old: null, new: count })),
      ...(isEnd ? [{ path: '/remaining', old: null, new: [...next.remaining] }] : []),
    ],
  };
};

/**
 * One page, in one transaction with its audit event and the place that comes next: whoever dies before has done
 * nothing, whoever dies after goes on behind it. Undefined when there is nothing more to do for now.
 */
export const takePage = (store: StoreContext, steps: Step[]) => {
  const { rows, transact, now } = store;
  const values = personalValues(store);
  const ids = keptIds();
  return async (job: ErasureJob, leaseMs: number): Promise<ErasureJob | undefined> => {
    const step = await firstStepWithRows(steps, rows, job);
    return transact(async (session) => {
      const { tenant, person } = job;
      const _id = tenantKey(tenant, person);
      const row = await rows.erasures.findOne({ _id }, { session });
      // Somebody else has taken this page, or its answer got lost.
      if (!row || !step || row.state !== 'queued' || !isAt(row, job.place)) return undefined;
      const { identifiers, ownAddresses } = row;
      if (!identifiers || !ownAddresses) return undefined;
      const at = now();
      const subject = await subjectOf(rows, session, { ...row, identifiers, ownAddresses });
      const done = await step.page({ rows, session, values, ids, row, ...subject, now: at });
      const { counts: taken = {}, entries = [], set = {} } = done;
      const moved = { attempts: 0, error: '', dueAt: at + leaseMs, ...set, ...nextOf(steps, step, done) };
      const counted = Object.values(taken).some((count) => count > 0);
      const change = counted ? { ...moved, counts: sum(row.counts, taken) } : moved;
      const next: ErasureRow = { ...row, ...change };
      await rows.erasures.updateOne({ _id }, { $set: change }, { session });
      await syncJob(rows, session, 'erasure', jobOfRow(next), next);
      const noted = noteOf(row, next, taken);
      const by = { actor: systemActor, requestId: `erasure/${person}` };
      await appendAudit(rows, session, [...entries, ...(noted ? [entryOf(next, by, { ...noted, at })] : [])]);
      const isOver = next.state !== 'queued' || next.dueAt > at + leaseMs;
      return isOver ? undefined : jobOf(next);
    });
  };
};
