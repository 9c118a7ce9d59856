import { type Chart, type ErpMetricId, type Grouping, metricOf } from '../rules.ts';

const chart = (metric: ErpMetricId, kind: Chart['kind'], by: Grouping = 'month'): Chart => ({
  metric,
  version: metricOf(metric).version,
  kind,
  by,
  width: kind === 'number' ? 'small' : 'medium',
});
const numbers = (...metrics: ErpMetricId[]): Chart[] => metrics.map((metric) => chart(metric, 'number'));

export const templateIds = ['management', 'quality', 'warehouse'] as const;
export type TemplateId = (typeof templateIds)[number];

export const templates: Record<TemplateId, Chart[]> = {
  management: [
    ...numbers('sales-amount', 'sales-quantity', 'stock-value', 'stock-quantity'),
    chart('sales-amount', 'column'),
    chart('sales-amount', 'bar', 'product'),
    ...numbers('customer-otif', 'first-pass-yield', 'inventory-turns', 'complaint-closure'),
    chart('customer-otif', 'line'),
    chart('supplier-otd', 'bar', 'supplier'),
    chart('near-expiry-stock', 'column'),
    chart('customer-otif', 'bar', 'customer'),
    ...numbers('lot-traceability', 'udi-completeness', 'supplier-otd', 'valid-licences'),
  ],
  quality: [
    ...numbers('lot-traceability', 'trace-time', 'udi-completeness', 'adverse-events-on-time'),
    chart('first-pass-yield', 'line'),
    chart('first-pass-yield', 'bar', 'step'),
    ...numbers('incoming-acceptance', 'complaint-closure', 'capa-on-time', 'valid-licences'),
    chart('incoming-acceptance', 'bar', 'supplier'),
    chart('complaint-closure', 'table', 'category'),
  ],
  warehouse: [
    ...numbers('near-expiry-stock', 'expired-unlocked', 'stock-accuracy', 'inventory-turns'),
    chart('near-expiry-stock', 'column'),
    chart('near-expiry-stock', 'bar', 'product'),
    chart('stock-accuracy', 'line'),
    chart('inventory-turns', 'table', 'warehouse'),
  ],
};

type Mapped = { id: ErpMetricId; dimensions: readonly Grouping[] };

/** The template's charts that the site's mapping can show. In the default, other mapped metrics take the free places. */
export const chartsOf = (id: TemplateId, mapped: readonly Mapped[]): Chart[] => {
  const all = templates[id];
  const shown = all.filter(({ metric, by }) =>
    mapped.some(({ id, dimensions }) => id === metric && (by === 'month' || dimensions.includes(by))),
  );
  const others =
    id === 'management' ? mapped.filter(({ id }) => !shown.some(({ metric }) => metric === id)) : [];
  const charts = [...shown, ...numbers(...others.map(({ id }) => id))].slice(0, all.length);
  // Each card then says what there is to map.
  return charts.length > 0 ? charts : all;
};

export const isTemplate = (id: string): id is TemplateId => Object.hasOwn(templates, id);
