/** From each earlier release to this build: stop, migrate, start. */

import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import type { Ready } from '@perennial/devstack/ready';
import { openStore } from '@perennial/features/open-store';
import { connectTemporal } from '@perennial/temporal/connect';
import { expect, test } from 'vitest';
import { buildOf } from './builds.ts';
import { runScenario } from './scenario.ts';
import { startIn } from './start.ts';

const retentionDays = async ({ temporal: address, namespace }: Ready): Promise<number> => {
  const { connection } = await connectTemporal({ address, namespace });
  const { config } = await connection.workflowService
    .describeNamespace({ namespace })
    .finally(() => connection.close());
  return Number(config?.workflowExecutionRetentionTtl?.seconds) / 86_400;
};

/** `erp` and `site` are the folders in which that release has the demo's plans. */
const releases = [
  { format: 1, commit: '4d4da4a', retainedDays: 1, erp: 'deploy/demo-erp', site: 'deploy/demo-site' },
  { format: 6, commit: 'a8d01b63', retainedDays: 1, erp: 'deploy/demo-erp', site: 'deploy/demo-site' },
  { format: 7, commit: 'bc3c0eb3', retainedDays: 30, erp: 'packages/demo-erp', site: 'packages/demo-site' },
  {
    format: 9,
    commit: 'ac9769dc0',
    retainedDays: 30,
    erp: 'examples/legacy-erp',
    site: 'examples/scenarios',
  },
  {
    format: 10,
    commit: '0d1bbbf9a',
    retainedDays: 30,
    erp: 'examples/legacy-erp',
    site: 'examples/scenarios',
  },
];

test.for(releases)(
  'this build finishes the work of store format $format',
  { timeout: 1_200_000 },
  async ({ format, commit, retainedDays, erp, site }) => {
    const old = await buildOf(commit);
    const [dir, portBase] = [join(old, 'data'), await randomBase()];
    let settings: Record<string, string> = {};
    let stopOld = async (): Promise<void> => {};
    await runScenario({
      hasVersion1Plan: format < 7,
      plans: {
        demoPlan: (await import(join(old, erp, 'src/demo/plan.ts'))).demoPlan,
        planFor: (await import(join(old, site, 'src/demo/plan-for.ts'))).planFor,
      },
      async start(given) {
        settings = given;
        const { ready, stop } = await startIn(old, dir, portBase, settings);
        stopOld = stop;
        expect(await retentionDays(ready)).toBe(retainedDays);
        return ready;
      },
      async replace(front) {
        await stopOld();
        const { ready } = await startIn(rootOf(), dir, portBase, settings);
        expect(await retentionDays(ready)).toBe(30);
        const store = openStore({ uri: ready.mongodb });
        expect(
          await store.identity.vendors.settings('demo-vendor').finally(() => store.close()),
        ).toMatchObject({
          feeVisibleTo: 'owner',
          subscribeContacts: false,
          mailEveryStep: true,
          portalCodes: false,
          confirmByMail: false,
          shortMenu: false,
          optionalReasons: false,
        });
        front.releaseSigners();
        return ready.mongodb;
      },
    });
  },
);
