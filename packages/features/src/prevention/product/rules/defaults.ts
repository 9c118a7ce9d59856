/** What monitors, health checks, security reviews and dashboards take from a product file. */

import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { MonitorTemplate } from '@perennial/domain/prevention/availability/rules';
import { inDialect } from '@perennial/domain/prevention/probe/built-in-queries';
import type { MappingFile, MetricMapping } from '../../bi/rules.ts';
import { defaultChecklist } from '../../health-check/rules/checklist.ts';
import type { ChecklistItem } from '../../health-check/rules.ts';
import { withDefaults } from '../../monitor/model.ts';
import type { SecuritySettings } from '../../security-review/model.ts';
import type { ReviewSettings } from '../../security-review/rules/checks.ts';
import type { ProductFile } from '../model.ts';
import type { Product } from '../records.ts';
import { dataOf } from './site.ts';

/** No id that a user chooses has a colon. */
const prefix = 'product:';

/** Whether a monitor template or a metric mapping comes from a product file. */
export const isFromProduct = (id: string | undefined): boolean => id?.startsWith(prefix) ?? false;

export const templateOf = ({ product, name = product, monitors = [] }: ProductFile): MonitorTemplate => ({
  id: `${prefix}${product}`,
  name,
  product,
  monitors: monitors.map(withDefaults),
});

export const mappingFileOf = (file: ProductFile): MappingFile | undefined => {
  const { product, metrics, currency, nearExpiryDays, timeoutSeconds } = file;
  const engine = dataOf(file)?.engine;
  return metrics && engine && { product, engine, metrics, currency, nearExpiryDays, timeoutSeconds };
};

export const mappingOf = ({ text: _, ...product }: Product): MetricMapping | undefined => {
  const file = mappingFileOf(product.file);
  return file && { ...product, id: `${prefix}${product.id}`, file };
};

const isBuiltIn = (item: ChecklistItem): boolean =>
  defaultChecklist.some(
    (one) => canonicalText(one) === canonicalText({ ...item, probe: item.probe && inDialect(item.probe) }),
  );

/** A product's item is added, or replaces the built-in item of its id. An item that the contract's plan changes stays. */
export const checklistWith = (
  planned: readonly ChecklistItem[],
  product: Product | undefined,
): ChecklistItem[] => {
  const items = new Map(planned.map((item) => [item.id, item]));
  for (const item of product?.file.checklist ?? []) {
    const present = items.get(item.id);
    if (!present || isBuiltIn(present)) items.set(item.id, item);
  }
  return [...items.values()];
};

/** The site's policy takes precedence, field by field and check by check. */
export const securityWith = (policy: SecuritySettings, product: Product | undefined): ReviewSettings => {
  const defaults = product?.file.security;
  const engine = product && dataOf(product.file)?.engine;
  if (!defaults) return { ...policy, engine };
  return { ...defaults, ...policy, engine, checks: [...(defaults.checks ?? []), ...(policy.checks ?? [])] };
};
