import type { Coverage } from '../../coverage/rules.ts';
import type { MetricUnit } from '../../metrics/rules.ts';

/** The figures of the report's Prevention section, in their order. */
export const preventionUnits = {
  availabilityPct: 'percent',
  unknownMs: 'duration',
  outages: 'count',
  interfaceFailures: 'count',
  healthChecks: 'count',
  healthChecksMissed: 'count',
  itemsChecked: 'count',
  itemsInconclusive: 'count',
  findings: 'count',
  findingsFollowedUp: 'count',
  backups: 'count',
  backupsFailed: 'count',
  drillsPassed: 'count',
  drillsFailed: 'count',
  drillsManual: 'count',
  worstRpoMs: 'duration',
  worstRtoMs: 'duration',
  reviews: 'count',
  advisoriesOpen: 'count',
  customizations: 'count',
  customizationMs: 'duration',
} as const satisfies Record<string, MetricUnit>;
export type PreventionFigure = keyof typeof preventionUnits;

/** A figure that was not measured is absent. `coverage` is that of `availabilityPct`. */
export type Prevention = Partial<Record<PreventionFigure, number>> & { coverage?: Coverage };

export const preventionRows = (figures: Prevention): [PreventionFigure, number][] =>
  (Object.keys(preventionUnits) as PreventionFigure[]).flatMap((name) => {
    const value = figures[name];
    return value === undefined ? [] : [[name, value]];
  });
