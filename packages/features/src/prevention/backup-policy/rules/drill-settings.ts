import type { ProductFile } from '../../product/model.ts';
import type { DrillSettings, PolicySettings } from '../model.ts';

/** A policy that names a stanza and no `restore` uses pgBackRest, whatever its product says. */
export const withDefaults = (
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
