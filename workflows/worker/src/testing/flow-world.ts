/** Our workers on queues of their own, between the shared Temporal server and an empty store. */

import { randomBytes } from 'node:crypto';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { createLogger } from '@perennial/service-kit/logger';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import type { KeyRing } from '@perennial/temporal/codec/keys';
import { connectTemporal, type Temporal } from '@perennial/temporal/connect';
import { skippingClient } from '@perennial/temporal/testing/skipping-client';
import { freshDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import type { Client } from '@temporalio/client';
import { NativeConnection } from '@temporalio/worker';
import { bundleWorkflows } from '../bundle.ts';
import { createCopyWorker } from '../copy-worker.ts';
import { patientRing } from '../patient-keys.ts';
import { createWorkers } from '../run.ts';

export type FlowWorld = {
  temporal: Temporal;
  /** Starts workflows whose waiting the server skips. */
  skipping: Client;
  store: Store;
  /** Of the store. */
  uri: string;
  queues: { flow: string; io: string };
  stop: () => Promise<void>;
};

/**
 * `workerKeys` puts something between the workers and their key ring; `now` is the store's clock. With `secrets`, by the
 * names that plans give them, bulk copies are served as well.
 */
export const startFlowWorld = async (
  prefix: string,
  {
    workerKeys = (ring) => ring,
    now = Date.now,
    secrets,
    onSecret,
    siteFolders = [],
  }: {
    workerKeys?: (ring: KeyRing) => KeyRing;
    now?: () => number;
    secrets?: ReadonlyMap<string, string>;
    /** Awaited whenever an activity resolves a secret. */
    onSecret?: () => unknown;
    siteFolders?: { target: string }[];
  } = {},
): Promise<FlowWorld> => {
  const { address, namespace } = temporalAddress();
  const name = freshName(prefix);
  const queues = { flow: `${name}-flow`, io: `${name}-io` };
  const uri = freshDatabase();
  const store = openStore({ uri, masterKey: randomBytes(32), now });
  await store.ensureIndexes();
  const dataConverter = encryptingConverter(store.dataKeys);
  const temporal = await connectTemporal({ address, namespace, dataConverter });
  const connection = await NativeConnection.connect({ address });
  const deps = {
    connection,
    namespace,
    dataConverter: encryptingConverter(patientRing(workerKeys(store.dataKeys))),
    store,
    logger: createLogger('worker', 'silent'),
    connectors: {
      resolveSecret: async (secret: string) => {
        await onSecret?.();
        const value = secrets?.get(secret);
        if (value === undefined) throw new Error(`there is no secret ${secret} here`);
        return value;
      },
      commands: {},
      siteAllow: [],
      siteFolders,
    },
  };
  const workers = [
    ...(await createWorkers({ ...deps, queues, workflowBundle: await bundleWorkflows() })),
    ...(secrets ? [await createCopyWorker(deps, `${name}-copy`)] : []),
  ];
  const running = Promise.all(workers.map((w) => w.run()));
  const stop = async (): Promise<void> => {
    for (const worker of workers) worker.shutdown();
    await running;
    await connection.close();
    await store.close();
    await temporal.connection.close();
  };
  return {
    temporal,
    skipping: skippingClient(temporal.connection, namespace, dataConverter),
    store,
    uri,
    queues,
    stop,
  };
};
