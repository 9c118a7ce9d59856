import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Receiver } from './receiver.ts';

export const scope: Scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'faults' };

/** The response target of Acme's P1, short enough to come due during a fault. */
export const responseMs = 5_000;

/** The demo's master data and keys, with the short P1 and a webhook for every event. */
export const seedForFaults = async (
  { mongodb, intake }: { mongodb: string; intake: string },
  masterKey: Uint8Array,
  { url, secret }: Receiver,
) => {
  const store = openStore({ uri: mongodb, masterKey });
  try {
    const sites = await seedRegisters(store, intake, Date.now());
    const contract = (await store.contracts.list(scope)).find((c) => c.customer === 'acme');
    if (!contract) throw new Error('the demo has no contract');
    const { version: _, phases = [], ...terms } = contract;
    const P1 = {
      clocks: terms.levels.P1.clocks
        .filter((c) => c.name === 'response')
        .map((c) => ({ ...c, target: { ms: responseMs }, steps: [] })),
    };
    await store.contracts.put(
      scope,
      {
        ...terms,
        levels: { ...terms.levels, P1 },
        phases: phases.map((phase) => ({ ...phase, levels: { ...phase.levels, P1 } })),
      },
      { reason: 'a short response target' },
    );
    await store.registers.put(scope, 'webhooks', [{ id: 'faults', url, secret, active: true }], undefined);
    const grant = {
      role: 'administrator',
      name: 'audit export',
      expiresAt: Date.now() + 86_400_000,
    } as const;
    const { secret: administratorKey } = await store.keys.create(scope, grant);
    return { keys: await createDemoKeys(store, Date.now()), sites, administratorKey };
  } finally {
    await store.close();
  }
};
