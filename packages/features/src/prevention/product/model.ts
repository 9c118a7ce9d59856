/** The product file: a vendor's description of its ERP. It extends the monitor template and the metric mapping. */

import { productId } from '@perennial/domain/customers/register/id';
import { exclusions, siteData } from '@perennial/domain/delivery/site-data/schema';
import { planParts, step, work } from '@perennial/domain/delivery/upgrade/plan/schema';
import { scratchSettings } from '@perennial/domain/delivery/upgrade/rehearsal/schema';
import { writerSettings } from '@perennial/domain/delivery/upgrade/writer-hold/schema';
import { closed } from '@perennial/domain/input/closed';
import { milliseconds } from '@perennial/domain/input/milliseconds';
import { memberOf } from '@perennial/domain/input/salvage';
import { collectorSettings } from '@perennial/domain/prevention/collector/schema';
import { z } from 'zod';
import { drillDefaults } from '../backup-policy/model.ts';
import { mappingSchema } from '../bi/rules/mapping.ts';
import { planBody } from '../health-check/model.ts';
import { templateBody } from '../monitor/model.ts';
import { securityShape } from '../security-review/model.ts';
import { withPlanProbes } from './rules/plan-probe.ts';

const script = step.shape.run;
const timed = { run: work, timeoutMs: milliseconds.optional() };
const undoable = { ...timed, check: script.optional(), undo: work.optional() };

/** A script or an instruction alone is short for `{ run: … }`. */
const command = <S extends z.ZodType>(schema: S) =>
  z.preprocess(
    (value) =>
      typeof value === 'string' || memberOf(value, 'instruction') !== undefined ? { run: value } : value,
    schema,
  );

const commands = closed({
  version: work.describe('Prints the installed version'),
  stop: command(closed(timed)),
  start: command(closed(timed)),
  install: command(closed(undoable)).describe('Installs $PERENNIAL_TO'),
  migrate: command(closed(undoable))
    .optional()
    .describe('Runs for each covered database, unless it reads $PERENNIAL_DATABASES'),
  drain: closed({ ...undoable, undo: work }).optional(),
  backup: command(closed(timed)).optional(),
  restoreCheck: command(closed(timed)).optional(),
  snapshot: closed({ ...undoable, undo: work }).optional(),
});

const mapping = mappingSchema.shape;
const { everyDays: _, patchDays: __, ...securityQueries } = securityShape;

export const productFile = closed({
  product: productId,
  name: templateBody.shape.name.optional(),
  engine: mapping.engine.optional(),
  cover: siteData.shape.cover,
  exclude: exclusions.optional(),
  folders: siteData.shape.folders,
  volatile: siteData.shape.volatile,
  commands: commands.optional(),
  monitors: templateBody.shape.monitors.optional(),
  checks: z.preprocess(withPlanProbes, planParts.checks).optional(),
  regression: z.preprocess(withPlanProbes, planParts.regression).optional(),
  invariants: z.preprocess(withPlanProbes, planParts.invariants).optional(),
  checklist: planBody.in.shape.checklist.describe('Items for health checks'),
  collectors: collectorSettings.optional(),
  writers: writerSettings.optional(),
  scratch: scratchSettings.optional(),
  drill: drillDefaults.optional(),
  security: closed(securityQueries).optional(),
  metrics: mapping.metrics.optional(),
  currency: mapping.currency,
  nearExpiryDays: mapping.nearExpiryDays,
  timeoutSeconds: mapping.timeoutSeconds,
});

export type ProductFile = z.output<typeof productFile>;
export type ProductCommands = z.output<typeof commands>;
