/** What all workers share. */

import type { StepDeps } from '@perennial/activities/delivery/migration/deps';
import type { PagingOptions } from '@perennial/activities/platform/background/create';
import { withCode } from '@perennial/activities/platform/flow/failure';
import { type ConnectorHost, isSecretName } from '@perennial/connectors/ports';
import type { Store } from '@perennial/features/store';
import { cachedById } from '@perennial/store/core/lru-cache';
import { versionedAs } from '@perennial/temporal/deployment';
import type { DataConverter } from '@temporalio/common';
import type { ActivityInterceptorsFactory, NativeConnection } from '@temporalio/worker';
import { traceActivities } from './telemetry/spans.ts';

export type WorkerDeps = {
  connection: NativeConnection;
  namespace: string;
  /** Turns on worker versioning. */
  buildId?: string | undefined;
  /** How payloads are encrypted; only recorded histories go without. */
  dataConverter?: DataConverter;
  /** Workflows kept in memory; any other is replayed before its next task. Default 2000. */
  maxCachedWorkflows?: number;
  store: Store;
  connectors: ConnectorHost;
  /** For migrations. Without it there are only secrets, and connections are direct. */
  resolveConnection?: StepDeps['resolveSecret'];
  paging?: PagingOptions;
  activityInterceptors?: ActivityInterceptorsFactory[];
};

const keepErrorCodes: ActivityInterceptorsFactory = () => ({
  inbound: {
    execute: (input, next) => next(input).catch((error: unknown) => Promise.reject(withCode(error))),
  },
});

export const baseOf = ({
  connection,
  namespace,
  buildId,
  dataConverter,
  activityInterceptors = [],
}: WorkerDeps) => ({
  connection,
  namespace,
  ...versionedAs(buildId),
  interceptors: { activity: [keepErrorCodes, traceActivities, ...activityInterceptors] },
  ...(dataConverter ? { dataConverter } : {}),
  shutdownGraceTime: '5s' as const,
  // An activity learns of its cancellation from a heartbeat's response, so this bounds the delay of an abort.
  maxHeartbeatThrottleInterval: '2s' as const,
});

const secretsOnly =
  ({ resolveSecret }: ConnectorHost): StepDeps['resolveSecret'] =>
  (name, tenant) =>
    isSecretName(name)
      ? resolveSecret(name, tenant)
      : Promise.reject(new Error(`this worker cannot read ${name}`));

/** Every step needs its plan, and checking the hash of a large one each time would add seconds to the downtime. */
const cachedPlans = ({ migrations }: Store): StepDeps['planOf'] => {
  const cached = cachedById(4, async ([key = '']) => {
    const [tenant = '', hash = ''] = key.split('/');
    const stored = await migrations.plan(tenant, hash);
    return stored ? [[key, stored.plan]] : [];
  });
  return async (tenant, hash) => {
    const key = `${tenant}/${hash}`;
    return (await cached([key])).get(key);
  };
};

/** What the steps of a migration need. */
export const stepDepsOf = ({ store, connectors, resolveConnection }: WorkerDeps): StepDeps => ({
  planOf: cachedPlans(store),
  resolveSecret: resolveConnection ?? secretsOnly(connectors),
  reports: store.migrationReports,
});
