/**
 * Opens the years that are due, and wakes a year's workflow when its plan or evidence has changed. Looking for changes
 * here, and not in the workflows, keeps their histories short.
 */

import { currentYearIds } from '@perennial/domain/contracts/contract/years';
import type { Job } from '@perennial/domain/platform/background/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { isYearStale, stepYear, type YearDeps } from './step.ts';

/** So many years are checked each minute, in rotation. Amended ones are checked in addition. */
const batch = 100;

type Deps = YearDeps & Pick<UseCaseDeps, 'logger'> & { isRunning: (job: Job) => Promise<boolean> };

export const sweepYears = async (deps: Deps): Promise<void> => {
  const { store, now, logger, isRunning } = deps;
  const jobId = ({ tenant, id }: Job): string => `${tenant}/${id}`;
  const attempt = (job: Job, work: () => Promise<unknown>) =>
    work().catch((err: unknown) =>
      logger.warn({ err, ...job }, 'failed to check the contract year; will retry'),
    );
  const [terms, open] = await Promise.all([store.yearReads.terms(), store.yearReads.openYears()]);

  for (const term of terms) await attempt(term, () => store.recalculations.followAmendments(term));

  const known = new Set(open.map(jobId));
  for (const term of terms)
    for (const job of currentYearIds(term, now()).map((id) => ({ tenant: term.tenant, id })))
      if (!known.has(jobId(job))) await attempt(job, () => stepYear(deps, job));

  const versions = new Map(terms.map((term) => [jobId(term), term.version]));
  const rounds = Math.ceil(open.length / batch);
  const round = Math.floor(now() / 60_000) % rounds;
  for (const [i, { tenant, id, contract, version }] of open
    .toSorted((a, b) => jobId(a).localeCompare(jobId(b)))
    .entries()) {
    if (i % rounds !== round && versions.get(jobId({ tenant, id: contract })) === version) continue;
    const job = { tenant, id };
    await attempt(job, async () => {
      if ((await isYearStale(deps, job)) || !(await isRunning(job)))
        await store.jobs.setDue('contract-year', job, 0);
    });
  }
};
