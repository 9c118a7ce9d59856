/** Keeps the sites' monitors equal to those of their product files. */

import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Monitor } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { type SavedMonitor, saveMonitors } from '../../monitor/actions/save.ts';
import { sitesOf } from '../../monitor/queries/availability.ts';
import { productsOf } from '../queries/of-site.ts';
import type { Product } from '../records.ts';
import { isFromProduct, templateOf } from '../rules/defaults.ts';
import { productAt } from '../rules/site.ts';

export type Synced = { monitors: (SavedMonitor & { site: string })[]; warnings: FieldFault[] };

/** A monitor that was saved by hand or from a template is left alone. */
const editOf = (product: Product | undefined, stored: readonly Monitor[]) => {
  const { id: template = '', monitors = [] } = product ? templateOf(product.file) : {};
  const put = monitors.flatMap(({ id, ...settings }) => {
    const old = stored.find((one) => one.id === id);
    const isCurrent = old?.template === template && canonicalText(old.settings) === canonicalText(settings);
    return isCurrent || (old && !isFromProduct(old.template)) ? [] : { id, settings, template };
  });
  const remove = stored.filter(
    (one) => isFromProduct(one.template) && !monitors.some(({ id }) => id === one.id),
  );
  const reason = product
    ? `Version ${product.version} of product file ${product.id}`
    : 'The product is no longer installed';
  return { put, remove: remove.map(({ id }) => id), reason };
};

/** Safe to repeat. No probe is tried, so an unreachable site delays nothing. Returns the monitors that changed. */
export const syncMonitors = async (store: Store, scope: Scope): Promise<Synced> => {
  const synced: Synced = { monitors: [], warnings: [] };
  const products = await productsOf(store, scope);
  if (products.length === 0) return synced;
  const sites = await sitesOf(store, scope);
  const stored = Map.groupBy(
    await store.monitors.list(
      scope.tenant,
      sites.map(({ id }) => id),
    ),
    ({ site }) => site,
  );
  for (const site of sites) {
    const edit = editOf(productAt(products, site), stored.get(site.id) ?? []);
    if (edit.put.length === 0 && edit.remove.length === 0) continue;
    try {
      const saved = await saveMonitors({ store }, scope, site, edit);
      synced.monitors.push(...saved.map((one) => ({ ...one, site: site.id })));
    } catch (error) {
      if (!(error instanceof DomainError) || error.code === 'store.unavailable') throw error;
      const cause = error.details.errors?.[0] ?? error.text;
      synced.warnings.push({
        path: '',
        code: 'monitors',
        ...msg('product.monitorsRefused', { site: site.id, cause }),
      });
    }
  }
  return synced;
};
