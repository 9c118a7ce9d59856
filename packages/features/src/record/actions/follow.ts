import { type Job, type JobProgress, jobDone } from '@perennial/domain/background/rules';
import { dayMs } from '@perennial/domain/calendar/dates';
import { followSignature } from '@perennial/feature-kit/record/signature';
import type { UseCaseDeps } from '../../deps.ts';
import { signedTypes } from '../../record-types.ts';
import { standardRepository } from '../../store.ts';

/** The job of a standard record that declares a signature. Its id is `{type}.{no}`. */
export const followSignedRecord = async (deps: UseCaseDeps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const found = signedTypes.find(([, { name }]) => job.id.startsWith(`${name}.`));
  if (!found) throw new Error(`This worker does not know the record type of ${job.id}; upgrade it`);
  const [collection, type] = found;
  // A save or a decision wakes it. The daily run is only a safety net.
  await store.jobs.setDue('record-signature', job, now() + dayMs);
  const no = job.id.slice(type.name.length + 1);
  await followSignature(deps, type, standardRepository(store, collection), { tenant: job.tenant, no });
  return jobDone;
};
