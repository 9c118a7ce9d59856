/** A few monitors of the demo's sites. None of them opens a ticket. */

import type { Scope } from '@perennial/domain/scope/rules';
import { monitorBody, withDefaults } from '@perennial/features/prevention/monitor/model';
import { sitesOf } from '@perennial/features/prevention/monitor/queries/availability';
import type { Store } from '@perennial/features/store';

const monitor = (id: string, written: object) => ({
  id,
  settings: withDefaults(monitorBody.parse({ ...written, level: 'none' })),
});

/** The demo's sites have intake's URL. */
export const seedMonitors = async (store: Store, scope: Scope, reason: string): Promise<void> => {
  const shared = [
    monitor('server', {
      name: '应用服务器 Application server',
      probe: { how: 'http', url: 'site:/healthz' },
      degraded: { slowerThanMs: 2_000 },
    }),
    monitor('login', {
      name: '登录页 Sign-in page',
      probe: { how: 'http', url: 'site:/sign-in' },
      dependsOn: ['server'],
      everyMs: 300_000,
      availability: false,
    }),
  ];
  const monitors = shared.map(({ id, settings }) => ({ id, ...settings }));
  await store.monitors.putTemplate(
    scope,
    'erp',
    { id: 'erp', name: 'ERP', product: 'erp', monitors },
    reason,
  );
  for (const site of await sitesOf(store, scope))
    if (site.url !== undefined)
      await store.monitors.save(scope, site, {
        put: shared.map((one) => ({ ...one, template: 'erp' })),
        reason,
      });
};
