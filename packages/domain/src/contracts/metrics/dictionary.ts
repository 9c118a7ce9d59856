/** The definitions of the report's metrics. Sealed reports keep their values when a definition changes. */
import { metric as en } from '@perennial/messages/en/report/metric';
import { metric as zh } from '@perennial/messages/zh-CN/report/metric';
import type { MetricDefinition, MetricId, MetricUnit, Words } from './rules.ts';

type Code = keyof typeof en;
type SourceOf<C> = C extends `source.${infer Source}` ? Source : never;

/** The API returns these texts in both languages. */
const inBoth = (code: Code): Words => ({ zh: zh[code], en: en[code] });

const define = (
  id: MetricId,
  unit: MetricUnit,
  source: SourceOf<Code>,
  owner: MetricDefinition['owner'],
): MetricDefinition => ({
  name: inBoth(`${id}.name`),
  definition: inBoth(`${id}.definition`),
  formula: inBoth(`${id}.formula`),
  unit,
  source: inBoth(`source.${source}`),
  owner,
});

export const metrics: Record<MetricId, MetricDefinition> = {
  'tickets-opened': define('tickets-opened', 'count', 'events', 'lead'),
  'tickets-resolved': define('tickets-resolved', 'count', 'events', 'lead'),
  'backlog': define('backlog', 'count', 'events', 'lead'),
  'backlog-age': define('backlog-age', 'duration', 'events', 'lead'),
  'sla-attainment': define('sla-attainment', 'percent', 'clocks', 'lead'),
  'first-response-time': define('first-response-time', 'duration', 'events', 'lead'),
  'resolution-time': define('resolution-time', 'duration', 'events', 'lead'),
  'handling-efficiency': define('handling-efficiency', 'percent', 'events', 'lead'),
  'first-contact-resolution': define('first-contact-resolution', 'percent', 'events', 'lead'),
  'reopen-rate': define('reopen-rate', 'percent', 'events', 'qa'),
  'faults-by-class': define('faults-by-class', 'count', 'events', 'qa'),
  'faults-by-module': define('faults-by-module', 'count', 'events', 'qa'),
  'change-success-rate': define('change-success-rate', 'percent', 'changes', 'qa'),
  'rollback-success-rate': define('rollback-success-rate', 'percent', 'changes', 'qa'),
  'change-lead-time': define('change-lead-time', 'duration', 'changesAndApprovals', 'qa'),
  'satisfaction': define('satisfaction', 'percent', 'ratings', 'project-manager'),
  'service-credits': define('service-credits', 'money', 'credits', 'project-manager'),
  'entitlement-use': define('entitlement-use', 'units', 'entitlements', 'project-manager'),
  'services-used': define('services-used', 'money', 'usage', 'project-manager'),
};
