import { levels } from '@perennial/domain/desk/ticket/rules';
import { monitorStates, verdicts } from '@perennial/domain/prevention/availability/rules';
import { instant, list, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { monitorFields } from '../model.ts';

const state = z.enum(monitorStates);

const settingsSchema = model('MonitorSettings', {
  ...monitorFields,
  everyMs: z.number(),
  failAfter: z.number(),
  recoverAfter: z.number(),
  availability: z.boolean(),
  level: z.enum([...levels, 'none']),
});

const resultSchema = model('MonitorResult', {
  at: instant,
  verdict: z.enum(verdicts),
  tookMs: z.number(),
  value: z.number().optional(),
  evidence: z.string(),
});

export const monitorSchema = model('Monitor', {
  site: z.string(),
  id: z.string(),
  settings: settingsSchema,
  template: z.string().optional(),
  state,
  since: instant.optional(),
  flapping: z.boolean(),
  last: resultSchema.optional(),
  ticket: z.string().optional().describe('Of its open outage'),
  ticketRefused: z.string().optional().describe('Why its open outage has no ticket'),
});

export const savedSchema = model('SavedMonitor', {
  id: z.string(),
  change: z.enum(['created', 'updated', 'unchanged', 'removed']),
  trial: resultSchema.optional(),
  needsSignature: z
    .boolean()
    .optional()
    .describe('It runs once the customer has signed the site’s check set'),
  heartbeatUrl: z.string().optional().describe('Shown only once'),
});

export const templateSchema = model('MonitorTemplate', {
  id: z.string(),
  name: z.string(),
  product: z.string(),
  monitors: z.array(settingsSchema.extend({ id: z.string() })),
  sites: z
    .array(z.string())
    .describe('The sites that have the product installed, or monitors from this template'),
});

const intervalSchema = model('StateInterval', { from: instant, to: instant, state });

const coverage = model('Coverage', {
  of: z.enum(['time', 'items']),
  measured: z.number(),
  whole: z.number(),
});

const figures = {
  coverage,
  percent: z
    .number()
    .optional()
    .describe('(up + degraded) / (up + degraded + down). Absent if nothing was measured.'),
  upMs: z.number(),
  degradedMs: z.number(),
  downMs: z.number(),
  unknownMs: z.number(),
  maintenanceMs: z.number(),
};

const range = { from: instant, to: instant };

export const historySchema = model('MonitorHistory', {
  ...range,
  ...figures,
  intervals: z.array(intervalSchema),
  points: z.array(
    z.object({
      at: instant,
      results: z.number(),
      failures: z.number(),
      meanMs: z.number().optional(),
      maxMs: z.number().optional(),
      value: z.number().optional().describe('The mean'),
    }),
  ),
});

const siteFigures = {
  site: z.string(),
  name: z.string(),
  customer: z.string(),
  ...figures,
  contract: z.string().optional(),
  target: z.number().optional(),
  met: z.boolean().optional().describe('Absent if too little was measured to say that it was met'),
};

export const availabilityList = list(model('Availability', siteFigures)).extend(range);

const outageSchema = model('Outage', {
  from: instant,
  to: instant.optional(),
  monitors: z.array(z.string()).describe('Their names'),
  ticket: z.string().optional(),
});

const failure = { monitor: z.string(), name: z.string(), ...range };

export const falseAlarmSchema = model('FalseAlarm', { ...failure, reason: z.string(), declaredAt: instant });

export const siteAvailabilitySchema = model('SiteAvailability', {
  ...siteFigures,
  ...range,
  intervals: z.array(intervalSchema),
  outages: z.array(outageSchema),
  failures: z
    .array(z.object(failure))
    .describe('Of each monitor that counted, if they can still be declared false'),
  falseAlarms: z.array(falseAlarmSchema),
});

export const statusSchema = model('SiteStatus', {
  site: z.string(),
  name: z.string(),
  customer: z.string(),
  state,
  percent: z.number().optional().describe('Over `days`'),
  coverage,
  target: z.number().optional(),
  days: z.array(z.object({ ...range, ...figures })).describe('The last 30 days in the site’s time zone'),
  monitors: z.array(z.object({ id: z.string(), name: z.string(), state })),
  outages: z.array(outageSchema).describe('Those that are open'),
  incidents: z
    .array(z.object({ ticket: z.string(), from: instant }))
    .describe('Unresolved P1 incidents that people reported. They count in `state`, not in `percent`.'),
  nextMaintenance: z.object(range).optional().describe('The current or next one within 14 days'),
  plannedMaintenance: z.array(z.object(range)).describe('The single windows that are not over'),
});
