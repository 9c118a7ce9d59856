/** The metrics of the dispatcher, and the idle times that the dead-man's switch judges. */
import { noticeChannels } from '@perennial/domain/platform/notice/rules';
import { createCounter, createGauge, createGauges, type Metrics } from '@perennial/service-kit/metrics';
import type { HealthRepository } from '@perennial/store/platform/health/repository';
import type { DispatchDeps } from '../dispatch/dispatch.ts';
import type { IdleTimes } from './dead-mans-switch.ts';

type Watch = { hooks: Required<Pick<DispatchDeps, 'onOutcome' | 'onProgress'>>; idleMs: IdleTimes };

const inSeconds = (reads: IdleTimes): IdleTimes =>
  Object.fromEntries(Object.entries(reads).map(([key, read]) => [key, async () => (await read()) / 1_000]));

export const watchDesk = (metrics: Metrics, health: HealthRepository, now: () => number): Watch => {
  const progressAt = { notices: Number.NEGATIVE_INFINITY, deliveries: Number.NEGATIVE_INFINITY };
  const idleMs: IdleTimes = {
    intake: () => health.idleMs('intake'),
    worker: () => health.idleMs('worker'),
    dispatcher: async () => now() - Math.min(progressAt.notices, progressAt.deliveries),
  };
  createGauge(metrics, 'periodic_tasks_failing', 'Periodic tasks whose last run failed or timed out', () =>
    health.failingTasks(),
  );
  createGauges(
    metrics,
    {
      name: 'component_idle_seconds',
      help: 'Time since a part of the desk last did its work',
      label: 'component',
    },
    inSeconds(idleMs),
  );
  createGauges(
    metrics,
    {
      name: 'notification_backlog_age_seconds',
      help: 'Time for which the oldest due row has waited',
      label: 'queue',
    },
    inSeconds({
      notices: () => health.overdueMs('notices'),
      deliveries: () => health.overdueMs('deliveries'),
    }),
  );
  createGauges(
    metrics,
    {
      name: 'notification_dead_letters',
      help: 'Rows that are no longer retried, counted up to 10000',
      label: 'queue',
    },
    { notices: () => health.parked('notices'), deliveries: () => health.parked('deliveries') },
  );
  const counter = createCounter(metrics, 'deliveries_total', 'Deliveries by channel and outcome', [
    'channel',
    'outcome',
  ]);
  // Prometheus sees no increase in a series that begins at 1.
  for (const channel of noticeChannels)
    for (const outcome of ['sent', 'failed', 'parked']) counter.inc({ channel, outcome }, 0);
  return {
    idleMs,
    hooks: {
      onOutcome: ({ channel }, outcome) => counter.inc({ channel, outcome }),
      onProgress: (queue) => {
        progressAt[queue] = now();
      },
    },
  };
};
