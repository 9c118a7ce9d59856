/**
 * Run as a process of its own: `worker.ts ADDRESS NAMESPACE QUEUE STORE STEP [OPEN EVERY]`. Workflows, records and registers as
 * they ship; the sites are simulated: a step takes STEP ms, and they may be worked on always, or for OPEN ms EVERY so many. To any
 * line it answers the MB it holds once all garbage is collected.
 */

import { siteRecords } from '@perennial/activities/delivery/site-upgrade/record';
import { upgradeSteps } from '@perennial/activities/delivery/upgrade/create';
import { upgradeRecords } from '@perennial/activities/delivery/upgrade/record';
import { origin } from '@perennial/activities/origin';
import type { UpgradeActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { openStore } from '@perennial/features/open-store';
import { anApproval, aPolicy } from '@perennial/testkit/flow/an-approval';
import { bundleWorkflows } from '@perennial/worker/bundle';
import { workflowTasksAtOnce } from '@perennial/worker/run';
import { signedByName } from '@perennial/worker/testing/signed-by-name';
import { DefaultLogger, NativeConnection, Runtime, Worker } from '@temporalio/worker';
import { heldMb } from './held-memory.ts';
import { simulatedSites } from './simulated-sites.ts';

const [address = '', namespace = '', queue = '', uri = '', ...times] = process.argv.slice(2);
Runtime.install({ logger: new DefaultLogger('ERROR'), shutdownSignals: [] });

const [stepMs = 0, openMs, everyMs] = times.map(Number);
const windows = openMs === undefined || everyMs === undefined ? undefined : { openMs, everyMs };
const { nextWindow, ...sites } = simulatedSites(stepMs, windows);

/** One signature will do, and notice was given long ago: people are not what is measured. */
const people: Pick<UpgradeActivities, 'draftUpgradeApproval' | 'giveNotice'> = {
  draftUpgradeApproval: async ({ tenant, no, approval, gate, attempt, author, openedAt, planHash }) =>
    anApproval({
      tenant,
      no: approval,
      gate,
      attempt,
      author,
      openedAt,
      seq: 0,
      subject: { type: 'upgrade', id: no },
      record: { type: 'upgrade-plan', id: no, version: 1, hash: planHash },
      policy: aPolicy({ seats: [{ role: 'qa', count: 1 }], need: 1 }),
      workflow: { id: `approval/${tenant}/${approval}` },
    }),
  giveNotice: async () => ({ findings: [], until: Date.now() }),
};

const store = openStore({ uri });
const connectors = {
  commands: {},
  siteAllow: [],
  resolveSecret: () => Promise.reject(new Error('A simulated site has no secrets')),
};
const deps = { store, connectors, origin, now: Date.now };
const connection = await NativeConnection.connect({ address });
const { draftUpgradeApproval, giveNotice } = people;
const base = { connection, namespace };
const workers = await Promise.all([
  Worker.create({
    ...base,
    taskQueue: `${queue}-flow`,
    workflowBundle: await bundleWorkflows(),
    maxConcurrentWorkflowTaskExecutions: workflowTasksAtOnce,
    activities: {
      ...siteRecords(deps),
      ...upgradeRecords(deps),
      ...signedByName,
      nextWindow,
      draftUpgradeApproval,
    },
  }),
  Worker.create({
    ...base,
    taskQueue: `${queue}-io`,
    activities: { ...upgradeSteps(deps), ...sites, giveNotice },
    maxConcurrentActivityTaskExecutions: 200,
  }),
]);
process.stdin
  .once('end', () => {
    for (const worker of workers) worker.shutdown();
  })
  .on('data', () => void heldMb().then((mb) => process.stdout.write(`${mb}\n`)));
process.stdout.write('ready\n');
await Promise.all(workers.map((worker) => worker.run()));
await connection.close();
await store.close();
