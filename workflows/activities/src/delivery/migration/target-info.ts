/** The target of a plan with `createTarget`, also while its tables do not exist yet. */

import { qualified } from '@perennial/connectors/database/postgres/identifier';
import { notOwnedOf } from '@perennial/connectors/database/target/constraints';
import { hasStartedDdl, wasCreated } from '@perennial/connectors/database/target/ledger';
import { previewTarget } from '@perennial/connectors/database/target/preview';
import { type PlanFacts, rights } from '@perennial/domain/delivery/migration/check/rules';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { createdTables } from '@perennial/domain/delivery/migration/target/statements';
import { replacedRuns } from './reload/earlier-loads.ts';
import type { OpenRun, OpenTarget } from './run-context.ts';

/**
 * The target as the plan's DDL will make it; undefined once that DDL has run, or if there is none. `anyRun` is for
 * `migrate validate`, which also checks corrections of a plan whose run has created the tables.
 */
export const plannedTarget = async (
  {
    plan,
    target,
    schema,
    liveSchema,
    run,
  }: Pick<OpenTarget, 'plan' | 'target' | 'schema' | 'liveSchema' | 'run'>,
  anyRun = false,
): Promise<SchemaInfo | undefined> => {
  const { createTarget } = plan;
  if (createTarget === undefined || (await hasStartedDdl(target, run))) return undefined;
  const replaced = await replacedRuns({ plan, target, run });
  const [first] = anyRun && replaced.length === 0 ? createdTables(createTarget.beforeLoad, liveSchema) : [];
  if (first !== undefined && (await wasCreated(target, qualified(schema, first)))) return undefined;
  return schema === liveSchema ? previewTarget(target, schema, createTarget, replaced) : undefined;
};

/** Tables that the run creates are empty and its own. Queries over them are first tried in the rehearsal. */
export const withTargetFacts = async <Facts extends PlanFacts>(
  run: OpenRun,
  facts: Facts,
): Promise<Facts> => {
  const notOwned = await notOwnedOf(run.target, { schema: run.schema, tables: writtenTables(run.plan) });
  const { planned } = await run.targetInfo();
  if (planned === undefined) return { ...facts, notOwned };
  const each = <T>(value: T): Record<string, T> =>
    Object.fromEntries(planned.tables.map((name) => [name, value]));
  return {
    ...facts,
    notOwned,
    refusedQueries: {},
    targetRows: { ...facts.targetRows, ...each(0) },
    ...(facts.rights && { rights: { ...facts.rights, target: { ...facts.rights.target, ...each(rights) } } }),
  };
};
