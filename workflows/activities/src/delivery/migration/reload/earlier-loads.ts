/** What other runs have loaded into a run's target: the loads that it replaces, and those that it would repeat. */

import { createHash } from 'node:crypto';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { chainFrom, type LoadEntry } from '@perennial/connectors/database/reload/ledger';
import {
  canReadLedger,
  hasRows,
  loadsIn,
  rowsOf,
  type TableLoad,
} from '@perennial/connectors/database/reload/loads';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import type { LoadFacts } from '@perennial/domain/delivery/migration/check/state';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { mappedReferences } from '../mapping/references.ts';
import type { OpenTarget } from '../run-context.ts';

const tenantOf = (run: string): string => run.split('/')[0] ?? '';
export const numberOf = (run: string): string => run.split('/')[1] ?? '';

export const allLoads = ({ target, run, liveSchema }: OpenTarget): Promise<TableLoad[]> =>
  loadsIn(target, tenantOf(run), liveSchema);

/** Newest first. */
export const replacedRuns = async ({
  plan,
  target,
  run,
}: Pick<OpenTarget, 'plan' | 'target' | 'run'>): Promise<string[]> =>
  plan.replaces !== undefined && (await canReadLedger(target))
    ? chainFrom(target, runName({ tenant: tenantOf(run), no: plan.replaces }))
    : [];

/** Empty once their rows are removed. */
export const replacedLoads = async (open: OpenTarget): Promise<TableLoad[]> => {
  const runs = await replacedRuns(open);
  return runs.length === 0 ? [] : (await allLoads(open)).filter(({ run }) => runs.includes(run));
};

/** The loads that stay beside this one. */
export const otherLoads = async (open: OpenTarget): Promise<TableLoad[]> => {
  const own = [open.run, ...(await replacedRuns(open))];
  return (await allLoads(open)).filter(({ run }) => !own.includes(run));
};

export const entriesOf = (plan: Plan): LoadEntry[] =>
  plan.tables.flatMap((entry) => {
    const { source, queries = [] } = plan;
    const query = queries.find(({ name }) => name === entry.from);
    const schema = 'schema' in source ? source.schema : undefined;
    const rows = [
      source.connection,
      schema ?? '',
      query ? { ...query, name: '' } : entry.from,
      entry.where ?? '',
    ];
    const origin = createHash('sha256').update(canonicalize(rows)).digest('base64url');
    return tablesWritten(entry).map((table) => ({
      name: entry.name,
      table,
      origin,
      refs: mappedReferences(plan, entry, table),
    }));
  });

/** `isOther`: it is other data, which `existingRows` would keep. Such conflicts are listed last. */
type Conflict = TableLoad & { isOther: boolean };

/** `existingRows` may keep another run's rows, but not load them again. An unfinished copy counts even without rows. */
export const conflictingLoads = async (open: OpenTarget): Promise<Conflict[]> => {
  const { plan, target } = open;
  const entries = Map.groupBy(entriesOf(plan), ({ table }) => table);
  const found: Conflict[] = [];
  for (const load of await otherLoads(open)) {
    const own = entries.get(load.table);
    if (!own) continue;
    const isOther = !own.some(
      ({ name, origin }) => load.writers.includes(name) || load.origins.includes(origin),
    );
    if (isOther && plan.existingRows?.includes(load.table)) continue;
    if (!load.isCopied || (await hasRows(target, load))) found.push({ ...load, isOther });
  }
  return found.toSorted((a, b) => Number(a.isOther) - Number(b.isOther));
};

/** For the plan's checks, to which the replaced rows are already gone. */
export const loadFacts = async (
  open: OpenTarget,
  rows: Readonly<Record<string, number>>,
): Promise<{ targetRows: Record<string, number> } & LoadFacts> => {
  const targetRows = { ...rows };
  const replaced = await replacedLoads(open);
  for (const { table, relation } of replaced)
    if (rows[table])
      targetRows[table] = Number(
        await hasRows(open.target, { relation, rows: `NOT (${rowsOf(replaced, table)})` }),
      );
  const conflicts = [...Map.groupBy(await conflictingLoads(open), ({ table }) => table).values()].flatMap(
    (all) => all.slice(0, 1),
  );
  return {
    targetRows,
    loadedBy: Object.fromEntries(conflicts.map(({ table, run }) => [table, numberOf(run)])),
    otherData: conflicts.flatMap(({ table, isOther }) => (isOther ? table : [])),
  };
};
