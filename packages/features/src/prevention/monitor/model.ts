import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { productId, registerId } from '@perennial/domain/customers/register/id';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { closed } from '@perennial/domain/input/closed';
import { millisecondsIn } from '@perennial/domain/input/milliseconds';
import { rule } from '@perennial/domain/input/rule';
import {
  interfaceMeasures,
  type MonitorSettings,
  monitorLimits,
} from '@perennial/domain/prevention/availability/rules';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import { z } from 'zod';

const name = z.string().trim().min(1).max(200);

export const threshold = closed({
  above: z.number().optional(),
  below: z.number().optional(),
  slowerThanMs: millisecondsIn(1).optional(),
});

const heartbeat = closed({
  how: z.literal('heartbeat'),
  graceMs: millisecondsIn(0, 7 * dayMs).default(60_000),
});

export const monitorFields = {
  name,
  probe: z.discriminatedUnion('how', [...probeSchema.options, heartbeat]),
  everyMs: millisecondsIn(1_000, 35 * dayMs).default(60_000),
  degraded: threshold.optional(),
  down: threshold.optional(),
  failAfter: z.int().min(1).max(20).optional().describe('Default: 3, and 1 for a heartbeat'),
  recoverAfter: z.int().min(1).max(20).optional().describe('Default: 2, and 1 for a heartbeat'),
  dependsOn: z.array(registerId).max(20).default([]),
  availability: z
    .boolean()
    .optional()
    .describe('Default: true for HTTP and TCP, unless it watches an interface'),
  level: z
    .enum([...levels, 'none'])
    .optional()
    .describe('Default: P1 if it counts towards availability, else P2'),
  module: registerId.optional(),
  interface: closed({
    id: registerId,
    measure: z.enum(interfaceMeasures),
    calendar: registerId.optional().describe('Default: around the clock'),
  }).optional(),
  enabled: z.boolean().default(true),
};

type Written = z.output<z.ZodObject<typeof monitorFields>>;

export const needsValue = ({ degraded, down }: Pick<Written, 'degraded' | 'down'>): boolean =>
  [degraded, down].some((limit) => limit?.above !== undefined || limit?.below !== undefined);

const checked = <S extends z.ZodType<Written>>(schema: S) =>
  schema
    .refine(({ probe }) => probe.how === 'heartbeat' || probe.timeoutMs <= monitorLimits.timeoutMs, {
      path: ['probe', 'timeoutMs'],
      ...rule('monitor.timeoutTooLong', { max: monitorLimits.timeoutMs }),
    })
    .refine((one) => !needsValue(one) || (one.probe.how !== 'http' && one.probe.how !== 'tcp'), {
      path: ['probe', 'how'],
      ...rule('monitor.hasNoValue'),
    })
    .refine(
      (one) =>
        needsValue(one) ||
        one.probe.how === 'heartbeat' ||
        (!one.interface && !['promql', 'disk'].includes(one.probe.how)),
      {
        path: ['down'],
        ...rule('monitor.needsThreshold'),
      },
    )
    .refine(
      ({ down, degraded }) =>
        [down, degraded].every((one) => (one?.below ?? -Infinity) <= (one?.above ?? Infinity)),
      {
        path: ['down'],
        ...rule('monitor.alwaysFails'),
      },
    );

export const withDefaults = <T extends Written>(written: T): T & MonitorSettings => {
  const { how } = written.probe;
  const { availability = (how === 'http' || how === 'tcp') && !written.interface } = written;
  return {
    ...written,
    availability,
    level: written.level ?? (availability ? 'P1' : 'P2'),
    failAfter: written.failAfter ?? (how === 'heartbeat' ? 1 : 3),
    recoverAfter: written.recoverAfter ?? (how === 'heartbeat' ? 1 : 2),
  };
};

export const monitorBody = checked(closed(monitorFields));

export const templateBody = closed({
  name,
  product: productId,
  monitors: z
    .array(checked(closed({ id: registerId, ...monitorFields })))
    .min(1)
    .max(monitorLimits.perSite),
}).refine(({ monitors }) => new Set(monitors.map(({ id }) => id)).size === monitors.length, {
  path: ['monitors'],
  ...rule('monitor.duplicateIds'),
});

export const beatBody = closed({
  ok: z.boolean().default(true),
  value: z.number().optional(),
  message: z.string().max(500).optional(),
});
