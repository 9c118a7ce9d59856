/** Every metric's one definition: those of the service, and those on customers' ERP data. */

import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { metricIds, type Words } from '@perennial/domain/contracts/metrics/rules';
import { inBoth } from '../messages.ts';
import { type Dimension, erpMetricIds, metricOf } from '../rules.ts';

export type CatalogueEntry = Record<'name' | 'definition' | 'formula', Words> & {
  id: string;
  subject: 'service' | 'erp';
  version: number;
  unit: string;
  owner: string;
  dimensions: readonly Dimension[];
  datedBy?: Words;
};

export const metricCatalogue = (): CatalogueEntry[] => [
  ...erpMetricIds.map((id): CatalogueEntry => {
    const { version, unit, owner, dimensions, formula } = metricOf(id);
    return {
      id,
      subject: 'erp',
      version,
      unit,
      owner,
      dimensions,
      name: inBoth((t) => t(`${id}.name`)),
      definition: inBoth((t) => t(`${id}.definition`)),
      formula: inBoth((t) =>
        t(`formula.${formula}`, { numerator: t(`${id}.numerator`), denominator: t(`${id}.denominator`) }),
      ),
      datedBy: inBoth((t) => t(`${id}.day`)),
    };
  }),
  ...metricIds.map(
    (id): CatalogueEntry => ({ id, subject: 'service', version: 1, dimensions: [], ...metrics[id] }),
  ),
];
