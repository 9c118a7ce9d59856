/** A trigger such as one that sets `updated_at` must not alter the values that a run writes. */
import { resumeTriggers, suspendTriggers } from '@perennial/connectors/database/cutover/suspend-triggers';
import { alteringTriggers, type UserTrigger } from '@perennial/connectors/database/cutover/user-triggers';
import type { OpenTarget } from './run-context.ts';

export const alteringTargetTriggers = ({ plan, target, schema }: OpenTarget): Promise<UserTrigger[]> => {
  const written = new Map<string, string[]>();
  for (const table of plan.tables)
    for (const { into, columns } of [{ ...table, into: table.to }, ...(table.splits ?? [])])
      written.set(into, [...(written.get(into) ?? []), ...columns.map(({ to }) => to)]);
  return alteringTriggers(target, schema, written);
};

/** Idempotent. `validate` has warned of the triggers that the user cannot disable. */
export const suspendTargetTriggers = async (run: OpenTarget): Promise<void> =>
  suspendTriggers(
    run.target,
    run.run,
    (await alteringTargetTriggers(run)).filter(({ owned }) => owned),
  );

export const resumeTargetTriggers = ({ target, run }: OpenTarget): Promise<void> =>
  resumeTriggers(target, run);
