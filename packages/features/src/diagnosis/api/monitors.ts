import type { Diagnosis, Finding } from '@perennial/domain/diagnosis/rules';
import type { IntakeDeps } from '../../api-deps.ts';
import { monitorScope } from '../../monitor/actions/results.ts';
import { monitorViews } from '../../monitor/api/index.ts';

/** The monitors of the module, or of the whole site, that are down or degraded now. */
export const failingMonitors = async (
  deps: IntakeDeps,
  { tenant, site, module }: Diagnosis,
): Promise<Finding[]> => {
  const scope = monitorScope(tenant);
  const [sites, all] = await Promise.all([
    deps.store.registers.getMany(scope, 'sites', [site]),
    deps.store.monitors.list(tenant, [site]),
  ]);
  const relevant = all.filter(
    ({ settings }) => settings.availability || (settings.module ?? module) === module,
  );
  return (await monitorViews(deps, scope, [...sites.values()], relevant))
    .filter(({ state }) => state === 'down' || state === 'degraded')
    .map(({ id, settings, ticket, last }) => ({
      source: 'monitor',
      kind: 'function',
      result: 'fail',
      id,
      evidence: last?.evidence ?? '',
      monitor: {
        name: settings.name,
        ...(ticket && { ticket }),
        isInterface: settings.interface !== undefined,
      },
    }));
};
