/**
 * The steps of `up` that need the store, Temporal's client or the demo. They run in this short-lived process, because the
 * supervisor would keep their 130 MB of modules for as long as the stack runs.
 */
import { flushCompileCache } from 'node:module';
import { becomePrimary } from '@perennial/store/platform/local/replica-set';
import type { DemoErp } from './demo/erp.ts';
import { seedMailGateway } from './demo/mail.ts';
import { type DemoTarget, seedDemo } from './demo/seed.ts';
import { realVendors, whyNoDemo } from './demo/wanted.ts';
import { connectDemoErp } from './demo/year/dashboards.ts';
import { exchangeCalls } from './process/calls.ts';
import { extendRetention, pingStore, setUpStore, setUpTemporal } from './setup-remote.ts';

/** The supervisor owns the demo ERP, which outlives this process. */
export type SupervisorCalls = {
  erpUrls: () => Promise<DemoErp['urls'] | undefined>;
  runQueries: DemoErp['runQueries'];
};

const erp = async (): Promise<DemoErp | undefined> => {
  const urls = await supervisor('erpUrls');
  return urls && { urls, runQueries: (batch) => supervisor('runQueries', batch) };
};

const steps = {
  becomePrimary,
  extendRetention,
  pingStore,
  setUpStore,
  setUpTemporal,
  realVendors,
  whyNoDemo,
  seedMailGateway,
  seedDemo: (target: DemoTarget) => seedDemo({ ...target, erp }),
  connectDemoErp: async (uri: string, masterKey: Uint8Array): Promise<void> => {
    const started = await erp();
    if (started) await connectDemoErp(uri, masterKey, started);
  },
};
export type SetUpSteps = typeof steps;

const supervisor = exchangeCalls<SupervisorCalls>(process, steps);
process.once('disconnect', () => process.exit());
// Node writes the cache at exit, but this process is killed.
flushCompileCache();
