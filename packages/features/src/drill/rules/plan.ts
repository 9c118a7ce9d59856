/** Combines a site's drill settings with the defaults of its product. */
import type { DrillSettings, PolicySettings } from '../../backup-policy/model.ts';
import type { ProductFile } from '../../product/model.ts';
import { dataOf } from '../../product/rules/site.ts';
import type { ScriptedPlan } from '../records.ts';

/** A policy that names a stanza and no `restore` uses pgBackRest, whatever its product says. */
const withDefaults = (
  drill: DrillSettings,
  stanza: string | undefined,
  product: ProductFile | undefined,
): DrillSettings => {
  const { restore: inherited = product?.engine && ({ kind: 'built-in' } as const), ...defaults } =
    product?.drill ?? {};
  return { ...defaults, ...(stanza === undefined && inherited && { restore: inherited }), ...drill };
};

/** The JSON pointers of what a pgBackRest drill needs and lacks. */
export const missingSettings = ({ drill, stanza }: PolicySettings, product?: ProductFile): string[] => {
  const settings = drill && withDefaults(drill, stanza, product);
  if (!settings || settings.restore) return [];
  const missing = (['binaries', 'database', 'heartbeat', 'checks'] as const).filter(
    (name) => !settings[name],
  );
  return [...(stanza === undefined ? ['/stanza'] : []), ...missing.map((name) => `/drill/${name}`)];
};

/** Returns undefined if the settings are absent or incomplete. */
export const planOf = (
  { drill, stanza }: PolicySettings,
  { id, timeZone }: { id: string; timeZone: string },
  product?: ProductFile,
): ScriptedPlan | undefined => {
  if (!drill) return undefined;
  const { restore, ...settings } = withDefaults(drill, stanza, product);
  const { binaries, database, heartbeat, checks, config, configInclude } = settings;
  if (restore) {
    const named =
      'files' in restore
        ? ({ pg_dump: 'postgresql', mysqldump: 'mysql' } as const)[restore.kind]
        : restore.engine;
    const engine = named ?? (product && dataOf(product)?.engine) ?? 'postgresql';
    return { ...settings, restore, engine, checks: checks ?? [], site: id, timeZone };
  }
  if (stanza === undefined || !binaries || !database || !heartbeat || !checks) return undefined;
  const besideConfig =
    config === '/etc/pgbackrest.conf' ? '/etc/pgbackrest/conf.d' : config.replace(/[^/]+$/, 'conf.d');
  return {
    ...settings,
    binaries,
    database,
    heartbeat,
    checks,
    stanza,
    timeZone,
    configInclude: configInclude ?? besideConfig,
  };
};

/** The same drill with the scripts of releases that read no included files. Customers' signatures of those stay valid. */
export const withoutIncludes = ({ configInclude: _, ...plan }: ScriptedPlan): ScriptedPlan => plan;
