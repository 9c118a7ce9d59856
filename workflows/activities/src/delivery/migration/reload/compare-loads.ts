/** Compares a load or rehearsal with the rows of other runs. */
import { loadedRows } from '@perennial/connectors/database/mapping/ownership';
import { registeredTables } from '@perennial/connectors/database/mapping/shared-tables';
import { qualified } from '@perennial/connectors/database/postgres/identifier';
import {
  compareRows,
  noRows,
  savedRows,
  savedTables,
  tableRows,
} from '@perennial/connectors/database/reload/compare';
import { rowsOf } from '@perennial/connectors/database/reload/loads';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { ColumnPlan, Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { plansWriting } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { ReplacedRows } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { checkId } from '@perennial/domain/delivery/migration/verdict/rules';
import type { OpenRun } from '../run-context.ts';
import { numberOf, otherLoads, replacedLoads } from './earlier-loads.ts';

const columnsInto = (plan: Plan, table: string): ColumnPlan[] =>
  plansWriting(plan, table)
    .flatMap(({ to, columns, splits = [] }) => [{ into: to, columns }, ...splits])
    .flatMap(({ into, columns }) => (into === table ? columns : []));

const writtenRows = async ({ plan, target, run, schema }: OpenRun, table: string): Promise<string> => {
  if (plansWriting(plan, table).length === 0) return noRows;
  const shared = (await registeredTables(target, run)).get(table);
  return tableRows(qualified(schema, table), shared ? loadedRows(shared) : 'true');
};

/** Queries of the replaced rows by table. During a rehearsal they are still in place. */
const replacedRows = async (open: OpenRun): Promise<Map<string, string>> => {
  const { target, run } = open;
  if (open.schema === open.liveSchema)
    return new Map((await savedTables(target, run)).map((table) => [table, savedRows(run, table)]));
  const loads = await replacedLoads(open);
  return new Map(loads.map(({ table, relation }) => [table, tableRows(relation, rowsOf(loads, table))]));
};

/** Only mapped columns count: a default such as the time of creation differs in every load. */
export const measureReplaced = async (run: OpenRun): Promise<ReplacedRows[]> => {
  const { plan, target } = run;
  const earlier = await replacedRows(run);
  const measured: ReplacedRows[] = [];
  for (const table of new Set([...writtenTables(plan), ...earlier.keys()])) {
    const columns = columnsInto(plan, table).map(({ to }) => to);
    const key =
      plansWriting(plan, table).find(({ to }) => to === table)?.upsertKey ??
      tableOf(await run.targetInfo(), table)?.primaryKey ??
      [];
    const counts = await compareRows(target, {
      before: earlier.get(table) ?? noRows,
      after: await writtenRows(run, table),
      key: key.every((name) => columns.includes(name)) ? key : [],
      columns,
    });
    measured.push({ table, ...counts });
  }
  return measured;
};

/** Finds the same data under other names: at least half of the smaller load is equal but for its new ids. */
export const repeatedLoadChecks = async (run: OpenRun): Promise<CheckResult[]> => {
  const checks: CheckResult[] = [];
  for (const { table, relation, rows, run: other } of await otherLoads(run)) {
    const values = columnsInto(run.plan, table).filter(({ value }) => !('newId' in value || 'idOf' in value));
    if (values.every(({ value }) => 'constant' in value)) continue;
    const { unchanged, added, removed } = await compareRows(run.target, {
      before: tableRows(relation, rows),
      after: await writtenRows(run, table),
      key: [],
      columns: values.map(({ to }) => to),
    });
    if (unchanged === 0 || unchanged < Math.min(added, removed)) continue;
    const no = numberOf(other);
    checks.push({
      level: 'L3',
      id: checkId('repeated-load', no, table),
      verdict: 'failed',
      ...evidenceOf('reload.repeated', { table, no, rows: unchanged }),
    });
  }
  return checks;
};
