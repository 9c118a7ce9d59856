import { z } from 'zod';
import { timeZone } from '../../../contracts/calendar/time-zone.ts';
import { registerId } from '../../../customers/register/schema.ts';
import { closed } from '../../../input/closed.ts';
import { milliseconds } from '../../../input/milliseconds.ts';
import { oneOf } from '../../../input/one-of.ts';
import { rule } from '../../../input/rule.ts';
import { policyIds } from '../../../platform/approval/rules.ts';
import { phasePlan } from '../../../platform/flow/phase-plan/schema.ts';
import { tablePrivileges } from '../schema-info/rules.ts';
import { createTarget } from '../target/schema.ts';
import { identifier } from './expression-schema.ts';
import { plainTables } from './plain-tables.ts';
import {
  type ConnectionName,
  encodings,
  exclusionKinds,
  maxPlanTables,
  maxTotals,
  phases,
  type SourceQuery,
  verifyLevels,
} from './rules.ts';
import { sheets } from './sheet-schema.ts';
import { planId, planSql, planText, tablePlan } from './table-schema.ts';
import { textSettings } from './text-schema.ts';

const isConnection = (name: string): name is ConnectionName =>
  /^(secret|upload):[A-Za-z0-9][A-Za-z0-9._-]{0,62}$|^env:[A-Za-z_][A-Za-z0-9_]{0,62}$/.test(name);

/** The error never echoes the input, which may be a credential. */
const connection = z.string().refine(isConnection, {
  params: { code: 'connection' },
  ...rule('plan.connection'),
});

const wallTime = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, rule('input.clockTime'));
const database = {
  connection,
  schema: identifier.optional(),
  encoding: z.enum(encodings).optional(),
  timeZone: timeZone.optional(),
};

const source = z.discriminatedUnion('kind', [
  closed({ kind: z.enum(['postgres', 'mysql']), ...database, ...textSettings }),
  closed({
    kind: z.enum(['files', 'bacpac']),
    connection,
    encoding: database.encoding,
    timeZone: database.timeZone,
    sheets: sheets.optional(),
  }),
]);

const invariant = closed({
  id: planId,
  title: closed({ zh: planText, en: planText }),
  target: planSql,
  source: planSql.optional(),
});

const aggregate = {
  from: identifier,
  groupBy: z.array(identifier).max(32),
  sum: z.array(identifier).min(1).max(100),
};

const query = oneOf<SourceQuery>(
  { sql: closed({ name: planId, sql: planSql }), from: closed({ name: planId, ...aggregate }) },
  ['name', 'groupBy', 'sum'],
);

const total = closed({
  id: planId,
  title: closed({ zh: planText, en: planText }),
  source: z.union([planSql, closed({ ...aggregate, sum: z.array(identifier).length(1) })]),
  target: z.union([planSql, closed({ table: planId, column: identifier })]),
});

const requirement = closed({
  id: planId,
  title: closed({ zh: planText, en: planText }),
  tables: z.array(planId).min(1).max(5_000).optional(),
  invariants: z.array(planId).min(1).max(500).optional(),
});

const cutover = closed({
  checklist: z.array(closed({ id: planId, title: planText })).max(200),
  freezeMs: milliseconds,
  countdownMs: milliseconds.optional(),
  withinWindows: z.boolean().optional(),
  freeze: z.array(planSql).max(100).optional(),
  unfreeze: z.array(planSql).max(100).optional(),
  flip: closed({ alias: planId }).optional(),
  smoke: z
    .array(closed({ id: planId, role: planId.optional(), sql: planSql }))
    .max(100)
    .optional(),
  reverseWindowMs: milliseconds.optional(),
});

const names = z.array(z.string().min(1).max(400)).max(20_000);

const exclusion = closed({
  reason: planText,
  schemas: names.optional(),
  tables: names.optional(),
  columns: names.optional(),
  sequences: names.optional(),
  features: names.optional(),
  largeObjects: z.literal(true).optional(),
}).refine(
  (one) => one.largeObjects || exclusionKinds.some((kind) => one[kind]?.length),
  rule('plan.exclusionEmpty'),
);

const grant = closed({
  privileges: z.array(z.enum(tablePrivileges)).min(1),
  tables: names.min(1).optional(),
});
const application = closed({ role: identifier, grants: z.array(grant).max(100).optional() });

const policy = z.enum(policyIds);
const percent = z.number().min(0).max(100);

const tablesRequired = rule('plan.tablesRequired');

/** A plan as its author writes it, already read from YAML or JSON. `readPlan` holds the rules across fields. */
export const planFile = closed({
  version: z.literal([1, 2, 3]),
  name: planId,
  site: registerId,
  requirements: z.array(requirement).max(200).optional(),
  source,
  target: closed({ kind: z.enum(['postgres', 'mysql']), connection, schema: identifier.optional() }),
  staging: closed({ connection: z.union([z.literal('built-in'), connection]) }).optional(),
  replaces: planId.optional(),
  tables: z
    .array(tablePlan, {
      error: (issue) => (issue.input === undefined ? tablesRequired.error(issue) : undefined),
    })
    .min(1, tablesRequired)
    .max(maxPlanTables, rule('plan.tooManyTables', { max: maxPlanTables })),
  // Listed for its error messages: a valid list has been moved into `tables` by now.
  plainTables: plainTables.optional(),
  queries: z.array(query).max(200).optional(),
  existingRows: names.optional(),
  zeroDatesAsNull: z.boolean().optional(),
  sequences: names.optional(),
  largeObjects: z.literal(true).optional(),
  targetSequences: z
    .array(closed({ name: identifier, table: identifier, column: identifier }))
    .max(maxPlanTables)
    .optional(),
  application: application.optional(),
  exclude: z.array(exclusion).max(2_000).optional(),
  chunk: closed({
    rows: z.int().min(1).max(1_000_000).optional(),
    targetMs: milliseconds.optional(),
    lanes: z.int().min(1).max(16).optional(),
  }).optional(),
  throttle: closed({
    rowsPerSecond: z.int().positive().optional(),
    maxSourceSessions: z.int().min(2, rule('plan.minSessions')).max(1_000).optional(),
    maxActiveSessions: z.int().min(0).max(100_000).optional(),
    maxLagMs: milliseconds.optional(),
    hours: closed({ from: wallTime, to: wallTime }).optional(),
  })
    .refine(({ hours, rowsPerSecond }) => hours === undefined || rowsPerSecond !== undefined, {
      path: ['hours'],
      ...rule('plan.rateRequired'),
    })
    .optional(),
  verify: closed({
    level: z.enum(verifyLevels),
    invariants: z.array(invariant).max(500).optional(),
    totals: z.array(total).max(maxTotals).optional(),
  }),
  rehearsals: closed({
    count: z.int().min(0).max(100),
    connection: connection.optional(),
  }).optional(),
  quarantine: closed({
    maxPercent: percent.optional(),
    maxTablePercent: percent.optional(),
    tables: z.record(z.string(), percent).optional(),
  }).optional(),
  capture: closed({ maxRetainedWalMb: z.int().min(16).max(100_000_000).optional() }).optional(),
  loadOnly: z.boolean().optional(),
  notInService: z.boolean().optional(),
  approvals: closed({
    load: policy,
    goNoGo: policy.optional(),
    waive: policy.optional(),
    rollbackLate: policy.optional(),
  }),
  phases: z.partialRecord(z.enum(phases), phasePlan).optional(),
  cutover: cutover.optional(),
  hypercareMs: milliseconds.optional(),
  rollback: closed({
    strategy: z.enum(['truncate', 'restore', 'reverse-delta']),
    note: planText.optional(),
  }).optional(),
  irreversible: z
    .array(z.string().regex(/^[^.].*\..*[^.]$/s, rule('plan.targetColumn')))
    .max(1_000)
    .optional(),
  createTarget: createTarget.optional(),
});
