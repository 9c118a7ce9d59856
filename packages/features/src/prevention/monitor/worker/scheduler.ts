/** The worker's monitoring loops. They coordinate through leases in the store, so any number of workers may run them. */
import { setMaxListeners } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { poll } from '@perennial/service-kit/poll';
import type { UseCaseDeps } from '../../../deps.ts';
import { reviewSite } from '../actions/review.ts';
import type { Review } from '../queries/reviews.ts';
import { monitorRunner, type RunnerDeps } from './runner.ts';

const reviewsAtOnce = 20;
const probesEveryMs = 250;
const reviewsEveryMs = 400;

export const runMonitoring = (deps: UseCaseDeps & RunnerDeps): { stop: () => Promise<void> } => {
  const { store, logger } = deps;
  const runner = monitorRunner(deps);
  const warn = (what: string) => (err: unknown) => logger.warn({ err }, `failed to ${what}; will retry`);
  const reviewing = new Set<Promise<void>>();
  const review = async (due: Review): Promise<void> => {
    const againInMs = await reviewSite(deps, due).catch((err: unknown) => {
      logger.warn(
        { err, tenant: due.tenant, site: due.site },
        'failed to update the tickets of a site’s outages; will retry',
      );
      return 2_000;
    });
    await store.outages.endReview(due, againInMs).catch(warn('end the review of a site'));
  };
  const probes = poll({
    work: async (stopping) => {
      setMaxListeners(0, stopping);
      await runner.start(stopping);
      return Math.max(probesEveryMs, await store.queues.dueInMs('monitors'));
    },
    wakeUps: store.queues.wakeUps('monitors'),
    batchMs: probesEveryMs,
    intervalMs: probesEveryMs,
    onError: warn('start the monitors that are due'),
  });
  const writes = poll({
    work: runner.flush,
    intervalMs: 400,
    onError: warn('store the results of monitors'),
  });
  const reviews = poll({
    work: async () => {
      const due = reviewing.size < reviewsAtOnce ? await store.outages.claimReview() : undefined;
      // A site stays due while it is being reviewed.
      if (!due) return Math.max(reviewsEveryMs, await store.queues.dueInMs('monitoredSites'));
      const work: Promise<void> = review(due).finally(() => reviewing.delete(work));
      reviewing.add(work);
      return true;
    },
    wakeUps: store.queues.wakeUps('monitoredSites'),
    batchMs: reviewsEveryMs,
    intervalMs: reviewsEveryMs,
    onError: warn('read which sites need a review'),
  });
  return {
    async stop() {
      await Promise.all([probes.stop(), reviews.stop()]);
      // A hanging probe is left to the end of its lease.
      await Promise.race([
        Promise.all([runner.idle(), ...reviewing]),
        wait(2_000, undefined, { ref: false }),
      ]);
      await writes.stop();
      await runner.flush().catch(warn('store the results of monitors'));
    },
  };
};
