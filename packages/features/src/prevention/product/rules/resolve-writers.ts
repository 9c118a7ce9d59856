import { withoutDatabaseLoop } from '@perennial/domain/delivery/site-data/each-database';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { upgradePlanFile } from '@perennial/domain/delivery/upgrade/plan/schema';
import { scriptsIn } from '@perennial/domain/delivery/upgrade/plan/scripts';
import type { WriterSettings } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { holdSteps } from '@perennial/domain/delivery/upgrade/writer-hold/steps';

type Context = {
  ofProduct: WriterSettings | undefined;
  engine: DatabaseEngine | undefined;
  /** The plan gets the built-in snapshot, and stops the application. */
  isDefault: boolean;
};

const runsUnderHold = /^\/(recipe\/(version|drain|stop|apply|migrate)|checks|regression|invariants)\//;

/** Returns a plan's `writers`, with the defaults and steps spelled out. An invalid value is left for validation to report. */
export const resolveWriters = (
  plan: Record<string, unknown>,
  { ofProduct, engine, isDefault }: Context,
): unknown => {
  const { success, data: written } = upgradePlanFile.shape.writers.safeParse(plan.writers);
  if (!success || !(written || ofProduct || (isDefault && engine))) return plan.writers;
  const given = { builtIn: isDefault, endSessions: true, ...ofProduct, ...written };
  const settings = { ...given, builtIn: given.builtIn && engine !== undefined };
  const commands = scriptsIn(plan).flatMap(({ path, text }) =>
    runsUnderHold.test(path) ? withoutDatabaseLoop(text).trim() : [],
  );
  // Sorted, because the order of a plan's fields must not change its hash.
  return { ...settings, steps: holdSteps(settings, engine, commands.sort().join('\n')) };
};
