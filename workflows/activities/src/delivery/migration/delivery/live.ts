/** Keeps a MySQL target and its mirror equal around a cutover, and checks that they are. */
import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { copyCounters, enforcedKeys } from '@perennial/connectors/database/delivery/mirror';
import { mirrorState, updateMirror } from '@perennial/connectors/database/delivery/mirror-state';
import { pullWrites } from '@perennial/connectors/database/delivery/pull';
import { isInStep, pushChanges } from '@perennial/connectors/database/delivery/push';
import { qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { explained } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { OpenTarget } from '../run-context.ts';
import { passed, stopped } from '../step-result.ts';
import { resultOf } from './checks.ts';
import { numberOf, replacedLoads, tablesFor } from './mirror.ts';

/** Comes before the mirror's last copy, so that the two start out equal. Returns a result only if it refuses. */
export const fenceTarget = async (open: OpenTarget, port: TargetPort): Promise<StepResult | undefined> => {
  const followed = (await tablesFor(open.plan, port)).flatMap(({ name, key }) =>
    key.length > 0 ? name : [],
  );
  await port.lock(open.run);
  const other = await port
    .cutover(open.run)
    .fence(followed, replacedLoads(open, await mirrorState(open.target)));
  return other === undefined
    ? undefined
    : stopped(explained('deliver.otherCutover', { no: numberOf(other) }));
};

/** Returns a result if the target has lost its gate, or if it or staging was restored. */
export const outOfStep = async (
  { target, run }: OpenTarget,
  port: TargetPort,
): Promise<StepResult | undefined> => {
  const gate = await port.cutover(run).gate();
  const isSound = gate?.phase === 'loading' && gate.closedForMs > 0 && (await isInStep(target, gate.pushes));
  return isSound ? undefined : stopped(explained('deliver.outOfStep', {}));
};

/** Does nothing before the first delivery. */
export const push = async (open: OpenTarget, port: TargetPort): Promise<StepResult> => {
  if (!(await mirrorState(open.target)).delivered) return passed();
  await port.takeOver(open.run);
  return (
    (await outOfStep(open, port)) ??
    resultOf((await pushChanges(open.target, port.cutover(open.run))).problems)
  );
};

type Counted = { table: string; rows: number; expected: number };

/** MySQL fires no trigger for TRUNCATE. */
const countRows = async ({ target, plan }: OpenTarget, port: TargetPort): Promise<Counted[]> =>
  Array.fromAsync(writtenTables(plan), async (table) => {
    const [rows, [mirrored]] = await Promise.all([
      port.count(table),
      textRows(target, `SELECT count(*) FROM ${qualified('public', table)}`),
    ]);
    return { table, rows, expected: Number(mirrored?.[0]) };
  });

const miscounted = (counts: readonly Counted[]): StepResult | undefined => {
  const wrong = counts.find(({ rows, expected }) => rows !== expected);
  return wrong && stopped(explained('deliver.counts', wrong));
};

/** After a read-back of all rows has passed, which settles any gap in the triggers. */
export const noteVerified = async (
  open: OpenTarget,
  port: TargetPort,
  delivered: Record<string, number>,
): Promise<StepResult> => {
  const cutover = port.cutover(open.run);
  const counts = await countRows(open, port);
  const wrong = miscounted(counts);
  if (wrong) return wrong;
  const definitions = await cutover.definitions(writtenTables(open.plan));
  const verified = counts.map(({ table, rows }) => [
    table,
    { others: rows - (delivered[table] ?? 0), definition: definitions[table] },
  ]);
  await updateMirror(open.target, { verified: Object.fromEntries(verified) });
  await cutover.forgetLog();
  return passed();
};

/**
 * Inside the freeze. Each pushed row was read back, so the rest only has to be shown untouched since the last full read-back.
 * Returns the delivered rows by table, or why the cutover must not go on.
 */
export const checkUntouched = async (
  open: OpenTarget,
  port: TargetPort,
): Promise<StepResult | { delivered: Record<string, number> }> => {
  const cutover = port.cutover(open.run);
  const { verified, tables } = await mirrorState(open.target);
  if (!verified) return stopped(explained('deliver.pending', {}));
  await cutover.repair();
  const written = writtenTables(open.plan);
  const [logged, definitions] = [await cutover.logged(), await cutover.definitions(written)];
  const altered = written.filter(
    (table) => logged.includes(table) || definitions[table] !== verified[table]?.definition,
  );
  if (altered.length > 0)
    return stopped(explained('deliver.unguarded', { tables: altered.slice(0, 5).join(', ') }));
  const counts = await countRows(open, port);
  const wrong = miscounted(counts);
  if (wrong) return wrong;
  const isEnforced = await enforcedKeys(open.target);
  const references = tables
    .filter(({ name }) => written.includes(name))
    .flatMap(({ name: child, foreignKeys }) => foreignKeys.map((key) => ({ ...key, child })));
  const orphans = await cutover.orphans(references.filter((one) => !isEnforced(one)));
  if (orphans.length > 0) return resultOf(orphans);
  return {
    delivered: Object.fromEntries(
      counts.map(({ table, rows }) => [table, rows - (verified[table]?.others ?? 0)]),
    ),
  };
};

/** `isWhole` also finds what no trigger has seen, by comparing every row. While the target is frozen, its counts must agree too. */
export const pull = async (
  open: OpenTarget,
  port: TargetPort,
  { isWhole = false } = {},
): Promise<StepResult> => {
  const cutover = port.cutover(open.run);
  await port.takeOver(open.run);
  const gate = await cutover.gate();
  if (!gate) return stopped(explained('deliver.gateGone', {}));
  if (gate.phase !== 'switched') return passed();
  await cutover.repair();
  const written = writtenTables(open.plan);
  await pullWrites(open.target, port, gate, isWhole ? written : []);
  if (gate.closedForMs === 0) return passed();
  const wrong = (await countRows(open, port)).flatMap(({ table, rows, expected }) =>
    rows === expected ? [] : table,
  );
  if (wrong.length > 0) await pullWrites(open.target, port, gate, wrong);
  await copyCounters(open.target, await port.describe(written));
  return passed();
};
