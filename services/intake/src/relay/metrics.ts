/** How the promised workflow starts stand: an old one means that Temporal is away, a parked one needs a person. */
import { createGauge, type Metrics } from '@perennial/service-kit/metrics';
import type { StartOutbox } from '@perennial/store/platform/start/repository';

/** Counting ends here: whoever has this many parked rows need not know how many more. */
const countedAtMost = 1_000;

export const addOutboxMetrics = (metrics: Metrics, starts: StartOutbox, now: () => number): void => {
  createGauge(
    metrics,
    'start_outbox_oldest_age_ms',
    'Age in ms of the oldest ticket whose workflow has not been started, parked ones left out; NaN while the store is away',
    () => starts.oldestAgeMs(now()),
  );
  createGauge(
    metrics,
    'start_outbox_parked',
    `Workflow starts given up after too many tries, counted up to ${countedAtMost}; NaN while the store is away`,
    () => starts.parked(countedAtMost).then((rows) => rows.length),
  );
};
