/** Erases a person page by page. Each page commits with its position, so a crash loses nothing. */
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import type { Logger } from '@perennial/service-kit/logger';
import type { ErasureJob } from '@perennial/store/platform/erasure/port';
import type { ErasureRepository } from '@perennial/store/platform/erasure/repository';

export type EraseDeps = {
  store: { erasures: Pick<ErasureRepository, 'pending' | 'page' | 'failed'> };
  now: () => number;
  logger: Logger;
};

/** Longer than any page takes. */
const leaseMs = 30_000;
const maxBackOffMs = 300_000;
const pagesPerStep = 20;

/** The error's text may name the person, so it goes to the store and not to Temporal. */
const recordFailure = async (
  { store, now, logger }: EraseDeps,
  job: ErasureJob,
  e: unknown,
): Promise<JobProgress> => {
  const { person, tenant, place, attempts } = job;
  const error = e instanceof Error ? e.message : String(e);
  const waitMs = backOffMs(attempts, { maxMs: maxBackOffMs });
  logger.error({ person, tenant, step: place.step, attempts, error }, 'erasure failed; will retry');
  await store.erasures.failed(job, error, now() + waitMs);
  return { status: `Step ${place.step} failed and will be retried; the API shows the error`, waitMs };
};

export const erasePerson = async (deps: EraseDeps, { tenant, id: person }: Job): Promise<JobProgress> => {
  const { erasures } = deps.store;
  let job: ErasureJob | undefined = await erasures.pending(tenant, person);
  for (let page = 0; job && page < pagesPerStep; page += 1) {
    const current: ErasureJob = job;
    try {
      job = await erasures.page(current, leaseMs);
    } catch (e) {
      return recordFailure(deps, current, e);
    }
  }
  if (job) return { status: `Erasing: round ${job.place.round}, step ${job.place.step}`, waitMs: 0 };
  const waiting = await erasures.pending(tenant, person);
  if (!waiting) return jobDone;
  return {
    status: 'Waiting for open work that names the person to be archived',
    waitMs: Math.max(1_000, waiting.dueAt - deps.now()),
  };
};
