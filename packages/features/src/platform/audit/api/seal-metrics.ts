import { createGauge, type Metrics } from '@perennial/service-kit/metrics';
import type { SealRepository } from '@perennial/store/platform/audit/seal-repository';

export const addSealMetrics = (metrics: Metrics, seals: SealRepository): void => {
  createGauge(
    metrics,
    'audit_seal_lag_ms',
    'Age in ms of the oldest audit event that has no place in its log yet; NaN while the store is away',
    // By the clock of the process, as the events' own marks are.
    () => seals.lagMs(Date.now()),
  );
};
