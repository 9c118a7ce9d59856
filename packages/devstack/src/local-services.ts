/** What `up` gives its services beyond what `serve` does. */

import { join } from 'node:path';
import { demoTenant } from '@perennial/domain/platform/demo/rules';
import { runsFolder, whyNoRuns } from './demo/tour.ts';
import type { Environment } from './env.ts';
import type { StartOptions } from './options.ts';
import { services } from './services.ts';
import type { StackOptions } from './stack.ts';

/** The sample sites of the demo's upgrades, each with a folder of its name. */
export const tourSites = ['demo-staging', 'demo-1', 'demo-2', 'demo-3', 'demo-4'];

export const localServices = (
  options: StartOptions & { dir: string },
  env: Environment,
): Pick<StackOptions, 'services' | 'serviceEnv'> => {
  const mayHaveDemo = options.demo !== false;
  // An argument and not a setting, so that no environment can turn on the demo's sign-in under `serve`.
  const args: Record<string, string[]> = {
    intake: mayHaveDemo ? ['--demo', options.dir] : [],
    console: ['--prebuilt'],
  };
  const folders = tourSites.map((id) => `${demoTenant}/${id}=${join(options.dir, runsFolder, id)}`);
  return {
    services: services.map((one) => ({ ...one, args: args[one.name] ?? [] })),
    serviceEnv:
      mayHaveDemo && !whyNoRuns(options)
        ? { PERENNIAL_SITE_FOLDERS: [env.PERENNIAL_SITE_FOLDERS, ...folders].filter(Boolean).join() }
        : {},
  };
};
