/** What all workers share. */
import type { PagingOptions } from '@perennial/activities/background/create';
import type { StepDeps } from '@perennial/activities/migration/deps';
import { type ConnectorHost, isSecretName } from '@perennial/connectors/ports';
import type { Store } from '@perennial/features/store';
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
  interceptors: { activity: [traceActivities, ...activityInterceptors] },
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

/** What the steps of a migration need. */
export const stepDepsOf = ({ store, connectors, resolveConnection }: WorkerDeps): StepDeps => ({
  planOf: async (tenant, hash) => (await store.migrations.plan(tenant, hash))?.plan,
  resolveSecret: resolveConnection ?? secretsOnly(connectors),
  reports: store.migrationReports,
});
