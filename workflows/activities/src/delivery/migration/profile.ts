import type { KeyHashes } from '@perennial/connectors/database/profile/key-hashes';
import { profileTable, type TableFacts } from '@perennial/connectors/database/profile/profile-table';
import { SpillFile } from '@perennial/connectors/database/profile/spill-file';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { isShared } from '@perennial/domain/delivery/migration/plan/shared-tables';
import type { Finding } from '@perennial/domain/delivery/migration/run/rules';
import { msg } from '@perennial/messages/message';
import { capped, clippedEvidence } from '../../platform/flow/capped.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { stepOfRun } from './open-run.ts';
import { openTable } from './open-table.ts';
import { numbersIn, type ProfiledTable, recordProfile } from './record-profile.ts';
import type { OpenRun } from './run-context.ts';
import { paceOfReader } from './throttle.ts';

/** Hashes of one foreign key's values. */
type Pointer = { table: string; parent: string; hashes: KeyHashes };

/** Rows whose parent is not in the source either. */
const orphansOf = (pointers: readonly Pointer[], keys: ReadonlyMap<string, KeyHashes>): number =>
  pointers.reduce((sum, { parent, hashes }) => {
    const parents = keys.get(parent);
    // A parent that the plan does not write is there already; the target's own foreign key decides about it.
    return sum + (parents === undefined ? 0 : hashes.missingIn(parents));
  }, 0);

/** Reads every table of the source once, tries the mapping on each row, and looks for repeated keys and orphans. */
export const profileRun = async (
  run: OpenRun,
  { signal, beat, waits }: Heartbeat,
  { aside, spill }: Pick<StepDeps, 'aside'> & { spill?: SpillFile } = {},
): Promise<ProfiledTable[]> => {
  const { tables: targets } = await run.targetInfo();
  const tables: Omit<ProfiledTable, 'orphans'>[] = [];
  const keys = new Map<string, KeyHashes>();
  const pointers: Pointer[] = [];
  const pace = paceOfReader(run, { signal, waits, ...(aside && { aside }) });
  for (const { name } of run.plan.tables) {
    const { spec, mapper, writes, table, sourceTable } = await openTable(run, name);
    const foreign = (targets.find((one) => one.name === table.to)?.foreignKeys ?? []).filter((key) =>
      key.columns.every((column) => mapper.targetColumns.includes(column)),
    );
    const references = foreign.map((key, i) => ({ name: `${i}`, columns: key.columns, parent: key.table }));
    const profiled = await profileTable({
      source: run.source,
      name,
      spec,
      mapper,
      numbers: numbersIn(sourceTable.columns),
      keyColumns: writes[0].upsertKey.length,
      references,
      signal,
      beat: (rows) => beat({ table: name, rows }),
      ...(pace && { pace }),
      ...(spill && { spill }),
    });
    tables.push({ facts: profiled.facts, columns: sourceTable.columns });
    // One writer's keys are not all that a shared table has.
    if (!isShared(run.plan, table.to)) keys.set(table.to, profiled.keys.keys);
    for (const { name: id, parent } of references) {
      const hashes = profiled.keys.references.get(id);
      if (hashes !== undefined) pointers.push({ table: name, parent, hashes });
    }
  }
  return tables.map((one) => ({
    ...one,
    orphans: orphansOf(
      pointers.filter(({ table }) => table === one.facts.name),
      keys,
    ),
  }));
};

/** Only rules that would stop the load are findings. Quarantined rows are just counted for the approvers. */
const stopsOf = ({ name, rows, stopped }: TableFacts): Finding[] =>
  stopped.map(({ rule, column, rows: met }) => ({
    id: `profile.${rule}.${column}`,
    table: name,
    verdict: 'failed',
    ...clippedEvidence(
      msg('run.wouldStop', { met, rows, rule: column === '' ? rule : `${rule} @ ${column}` }),
    ),
  }));

const sum = (tables: readonly TableFacts[], of: (table: TableFacts) => number): number =>
  tables.reduce((total, table) => total + of(table), 0);

export const profile =
  (deps: StepDeps): MigrationStepActivities['profile'] =>
  (of) =>
    stepOfRun(deps, of, async (run, beats) => {
      const spill = new SpillFile();
      const profiled = await profileRun(run, beats, { ...deps, spill }).finally(() => spill.close());
      await recordProfile(deps, of, profiled);
      const tables = profiled.map(({ facts }) => facts);
      const findings = tables.flatMap(stopsOf);
      return {
        verdict: findings.length === 0 ? 'passed' : 'failed',
        findings: capped(findings),
        counts: {
          read: sum(tables, (t) => t.rows),
          rejected: sum(tables, (t) => t.rejectedRows),
          repeatedKeys: sum(tables, (t) => t.repeatedKeys),
          orphans: profiled.reduce((total, { orphans }) => total + orphans, 0),
        },
      };
    });
