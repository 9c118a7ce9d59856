/** Combines a site's drill settings with the defaults of its product. */

import { type Coverage, noCoverage } from '@perennial/domain/delivery/site-data/coverage';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { PolicySettings } from '../../backup-policy/model.ts';
import { withDefaults } from '../../backup-policy/rules/drill-settings.ts';
import type { ProductFile } from '../../product/model.ts';
import { dataOf } from '../../product/rules/site.ts';
import type { ScriptedPlan } from '../records.ts';

/** Returns undefined if the settings are absent or incomplete, or if a restore's engine is unknown. */
export const planOf = (
  { drill, stanza }: PolicySettings,
  { id, timeZone, engine: ofSite }: { id: string; timeZone: string; engine?: DatabaseEngine | undefined },
  product?: ProductFile,
  { databases, files, excludedLinks }: Coverage = noCoverage,
): ScriptedPlan | undefined => {
  if (!drill) return undefined;
  const { restore, ...settings } = withDefaults(drill, stanza, product);
  const { binaries, database, heartbeat, checks, config, configInclude } = settings;
  const compares = {
    databases,
    files,
    excludedLinks,
    folders: product?.folders ?? [],
    volatileTables: product?.volatile?.tables ?? [],
    volatileFiles: product?.volatile?.files ?? [],
  };
  if (restore) {
    const named =
      'files' in restore
        ? ({ pg_dump: 'postgresql', mysqldump: 'mysql' } as const)[restore.kind]
        : restore.engine;
    const engine = named ?? (product && dataOf(product)?.engine) ?? ofSite;
    return engine && { ...settings, compares, restore, engine, checks: checks ?? [], site: id, timeZone };
  }
  if (stanza === undefined || !binaries || !database || !heartbeat || !checks) return undefined;
  const besideConfig =
    config === '/etc/pgbackrest.conf' ? '/etc/pgbackrest/conf.d' : config.replace(/[^/]+$/, 'conf.d');
  return {
    ...settings,
    compares,
    binaries,
    database,
    heartbeat,
    checks,
    stanza,
    timeZone,
    configInclude: configInclude ?? besideConfig,
  };
};
