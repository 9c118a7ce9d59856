import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { checkIdOf } from './actions/results.ts';

export const checksAt = async (store: Store, { tenant }: Scope, site: Site): Promise<SiteCheck[]> =>
  (await store.monitors.list(tenant, [site.id])).flatMap(
    ({ id, settings: { name, probe, everyMs, enabled } }) =>
      probe.how === 'heartbeat' || !enabled ? [] : { id: checkIdOf(id), name, probe, everyMs },
  );
