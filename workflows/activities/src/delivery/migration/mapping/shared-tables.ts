/** Sets up and looks up what a run needs for target tables that are shared or that receive new ids. */

import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { startIdCounter } from '@perennial/connectors/database/mapping/id-map';
import { createMappingLedger } from '@perennial/connectors/database/mapping/ledger';
import { registeredTables, registerShared } from '@perennial/connectors/database/mapping/shared-tables';
import type { Shared } from '@perennial/connectors/database/ports';
import { columnOf, tableOf } from '@perennial/domain/delivery/migration/check/find';
import { newIdOf } from '@perennial/domain/delivery/migration/expression/ids';
import {
  defaultWriterOf,
  isShared,
  plansWriting,
} from '@perennial/domain/delivery/migration/plan/shared-tables';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { OpenRun, OpenTarget } from '../run-context.ts';

/** Call it before the first row is copied. Idempotent. */
export const prepareMapping = async (open: OpenRun): Promise<void> => {
  const { plan, target, schema, run } = open;
  const shared = writtenTables(plan).filter((table) => isShared(plan, table));
  if (shared.length === 0 && !plan.tables.some(newIdOf)) return;
  await createMappingLedger(target);
  // An earlier release has not recorded the owners of the rows that it copied.
  if ((await totalsOf(target, run)).length > 0) return;
  const info = await open.targetInfo();
  for (const table of shared) {
    const { primaryKey = [] } = tableOf(info, table) ?? {};
    const key = primaryKey.length > 0 ? primaryKey : (plansWriting(plan, table)[0]?.upsertKey ?? []);
    await registerShared(target, schema, { run, table, key }, plan.existingRows?.includes(table) === true);
  }
  for (const table of plan.tables) {
    const [to, id] = [tableOf(info, table.to), newIdOf(table)];
    if (to && id)
      await startIdCounter(target, {
        run,
        schema,
        table: to.name,
        column: id.column,
        isUuid: columnOf(to, id.column)?.kind === 'uuid',
      });
  }
};

/** The part of a target table that belongs to the plan's table `name`. Undefined if all of it does. */
export const shareOf = async (
  { plan, target, run }: OpenTarget,
  name: string,
  table: string,
): Promise<Shared | undefined> => {
  const registered = isShared(plan, table) ? (await registeredTables(target, run)).get(table) : undefined;
  return registered && { ...registered, name, isDefault: defaultWriterOf(plan, table) === name };
};
