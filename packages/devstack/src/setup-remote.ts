/** Namespace and search attributes on Temporal, and indexes in the store. Repeating it changes nothing. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openStore } from '@perennial/features/open-store';
import { ensureSearchAttributes } from '@perennial/temporal/search-attributes';
import { Connection, type ConnectionOptions, isGrpcServiceError } from '@temporalio/client';
import { msToTs } from '@temporalio/common';
import type { RemoteTemporal } from './env.ts';
import { StartFailure } from './process/await-ready.ts';

const withStore = async (uri: string, work: (store: ReturnType<typeof openStore>) => Promise<void>) => {
  const store = openStore({ uri });
  try {
    await work(store);
  } finally {
    await store.close();
  }
};

export const pingStore = (uri: string): Promise<void> => withStore(uri, (store) => store.ping(8_000));

export const setUpStore = (uri: string): Promise<void> => withStore(uri, (store) => store.ensureIndexes());

/** gRPC status codes. */
const status = { notFound: 5, alreadyExists: 6 } as const;
const hasStatus = (error: unknown, code: number): boolean => isGrpcServiceError(error) && error.code === code;

const retentionDays = 30;

/** Throws when the server or the namespace does not answer in time. */
export const pingTemporal = async (
  options: ConnectionOptions,
  namespace: string,
  timeoutMs: number,
): Promise<void> => {
  const connection = await Connection.connect({ ...options, connectTimeout: timeoutMs });
  try {
    await connection.withDeadline(Date.now() + timeoutMs, () =>
      connection.workflowService.describeNamespace({ namespace }),
    );
  } finally {
    await connection.close();
  }
};

/** Throws when the server does not respond. A missing namespace is accepted: `setUpTemporal` creates it. */
export const reachTemporal = ({ connection, namespace }: RemoteTemporal): Promise<void> =>
  pingTemporal(connection as ConnectionOptions, namespace, 8_000).catch((error: unknown) => {
    if (!hasStatus(error, status.notFound)) throw error;
  });

/** Returns whether it was created. Temporal Cloud and restricted accounts refuse; the error then says what to do. */
const ensureNamespace = async ({ workflowService }: Connection, namespace: string): Promise<boolean> => {
  try {
    await workflowService.describeNamespace({ namespace });
    return false;
  } catch (error) {
    if (!hasStatus(error, status.notFound)) throw error;
  }
  const workflowExecutionRetentionPeriod = msToTs(retentionDays * 86_400_000);
  await workflowService
    .registerNamespace({ namespace, workflowExecutionRetentionPeriod })
    .catch((error: unknown) => {
      if (hasStatus(error, status.alreadyExists)) return;
      throw new StartFailure(
        `the Temporal namespace ${namespace} does not exist and could not be created`,
        `ask Temporal's administrator to create it (temporal operator namespace create --namespace ${namespace}), or correct TEMPORAL_NAMESPACE`,
        error instanceof Error ? error.message : String(error),
      );
    });
  return true;
};

/** Creates the namespace and the search attributes where they are missing. */
export const setUpTemporal = async (temporal: RemoteTemporal): Promise<{ namespaceCreated: boolean }> => {
  const options = temporal.connection as ConnectionOptions;
  const connection = await Connection.connect({ ...options, connectTimeout: 8_000 });
  try {
    const namespaceCreated = await ensureNamespace(connection, temporal.namespace);
    // The server's namespace cache takes some seconds to learn of a new one.
    for (const until = Date.now() + 30_000; ; await sleep(250)) {
      try {
        await ensureSearchAttributes(connection, temporal.namespace);
        return { namespaceCreated };
      } catch (error) {
        if (!hasStatus(error, status.notFound) || Date.now() > until) throw error;
      }
    }
  } finally {
    await connection.close();
  }
};

/** Temporal's development server creates its namespace with 24 hours. A retention above ours is kept. */
export const extendRetention = async ({ connection: options, namespace }: RemoteTemporal): Promise<void> => {
  const connection = await Connection.connect({ ...(options as ConnectionOptions), connectTimeout: 8_000 });
  try {
    const { config } = await connection.workflowService.describeNamespace({ namespace });
    if (Number(config?.workflowExecutionRetentionTtl?.seconds ?? 0) >= retentionDays * 86_400) return;
    await connection.workflowService.updateNamespace({
      namespace,
      config: { workflowExecutionRetentionTtl: msToTs(retentionDays * 86_400_000) },
    });
  } finally {
    await connection.close();
  }
};
