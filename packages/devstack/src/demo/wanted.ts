import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isScratchTenant } from '@perennial/domain/platform/vendor/scratch';
import { tenantsIn } from '@perennial/store/platform/local/tenants';
import { demoTenant } from './seed.ts';

/** A first start that was interrupted leaves the demo's registers without demo.json. */
export const realVendors = async (mongodb: string): Promise<string[]> =>
  (await tenantsIn(mongodb)).filter((tenant) => tenant !== demoTenant && !isScratchTenant(tenant));

/** Why the demo, with its logins and API keys, must not be added unless asked for; undefined if it may be. */
export const whyNoDemo = async (
  mongodb: string,
  dir: string,
  external: boolean,
): Promise<string | undefined> => {
  if (external) return 'MONGODB_URI names an external store';
  if (existsSync(join(dir, 'demo.json'))) return undefined;
  const real = await realVendors(mongodb);
  return real.length === 0 ? undefined : `the store holds the vendor ${real.join(', ')}`;
};
