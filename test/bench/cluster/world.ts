import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { type Cluster, startCluster } from '@perennial/test-faults/cluster/start';
import { openAside } from '@perennial/testkit/stack/aside';
import type { World as Served } from '../clocks/fairness.ts';
import type { Say } from '../part.ts';

export type World = Served & { cluster: Cluster; tickets: number };

export const withWorld = async <T>(
  tickets: number,
  say: Say,
  work: (world: World) => Promise<T>,
): Promise<T> => {
  await using closing = new AsyncDisposableStack();
  const cluster = await startCluster({ say });
  closing.defer(cluster.stop);
  const ready = { mongodb: cluster.mongodb.uri, temporal: cluster.temporal, namespace: 'default' };
  const { store, temporal, close } = await openAside({ ready, masterKey: cluster.masterKey });
  closing.defer(close);
  const intakeFor = (turn: number): string => cluster.replicas[turn % cluster.replicas.length]?.intake ?? '';
  await seedRegisters(store, intakeFor(0), Date.now());
  const { agent: key } = await createDemoKeys(store, Date.now());
  return await work({
    cluster,
    mongodb: ready.mongodb,
    client: temporal.client,
    store,
    tickets,
    intakeFor,
    key,
  });
};
