import type { Diagnosis, Finding } from '@perennial/domain/prevention/diagnosis/rules';
import type { IntakeDeps } from '../../../api-deps.ts';
import { collectorMessages } from '../../collector/messages.ts';
import { monitorScope } from '../../monitor/actions/results.ts';
import { monitorViews } from '../../monitor/api/index.ts';

/** The monitors of the module, or of the whole site, that are down or degraded now. For `slow`, all of the site's, with response times. */
export const monitorFindings = async (
  deps: IntakeDeps,
  { tenant, site, module, symptom }: Diagnosis,
): Promise<Finding[]> => {
  const scope = monitorScope(tenant);
  const [sites, all] = await Promise.all([
    deps.store.registers.getMany(scope, 'sites', [site]),
    deps.store.monitors.list(tenant, [site]),
  ]);
  const relevant = all.filter(
    ({ settings }) => symptom === 'slow' || settings.availability || (settings.module ?? module) === module,
  );
  const views = await monitorViews(deps, scope, [...sites.values()], relevant);
  const failing = views
    .filter(({ state }) => state === 'down' || state === 'degraded')
    .map(
      ({ id, settings, ticket, last }): Finding => ({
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
      }),
    );
  if (symptom !== 'slow') return failing;
  const responding = views.flatMap(({ id, state, last, settings: { name, probe } }): Finding[] => {
    if (state !== 'up' || last?.verdict !== 'up' || (probe.how !== 'http' && probe.how !== 'sql')) return [];
    const took = { name, ms: last.tookMs };
    const summary = {
      en: collectorMessages('en')('monitor.took', took),
      'zh-CN': collectorMessages('zh-CN')('monitor.took', took),
    };
    return [{ source: 'monitor', kind: 'function', result: 'pass', id, summary }];
  });
  return [...failing, ...responding];
};
