/** The step that writes a verified mirror's rows into MySQL. */

import { readCounters } from '@perennial/connectors/database/cutover/sequences';
import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { trackChanges } from '@perennial/connectors/database/delivery/live';
import { mirrorState, updateMirror } from '@perennial/connectors/database/delivery/mirror-state';
import type { Problem, ReadBack } from '@perennial/connectors/database/delivery/port';
import { pushChanges } from '@perennial/connectors/database/delivery/push';
import { countStaged } from '@perennial/connectors/database/delivery/staged-rows';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { deliveryFindings } from '@perennial/domain/delivery/migration/check/delivery';
import { explained } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { withRemedy } from '@perennial/domain/input/advice';
import type { StepDeps } from '../deps.ts';
import { loadName, type RunRef } from '../open-run.ts';
import { recordChecks } from '../record-measured.ts';
import type { OpenRun, OpenTarget } from '../run-context.ts';
import { stepResultOf } from '../step-result.ts';
import { deliveryChecks, resultOf } from './checks.ts';
import { deliveryFacts, repeatedRows, replacedRows } from './earlier.ts';
import { noteVerified, outOfStep } from './live.ts';
import { replacedLoads } from './mirror.ts';
import { partsOf, type StagedPart } from './parts.ts';

export type Step = { deps: StepDeps; of: RunRef; run: OpenRun; port: TargetPort; signal: AbortSignal };

const hazardsOf = async ({ run, port }: Step): Promise<Problem[]> =>
  deliveryFindings(run.plan, { delivery: await deliveryFacts(run, port) })
    .filter(({ level }) => level === 'error')
    .map((finding) => ({ table: '', kind: 'target', text: withRemedy(finding) }));

/** Checks the target again, since it may have changed, and records what this load replaces. */
export const prepare = async (step: Step) => {
  const { deps, of, run, port, signal } = step;
  const state = await mirrorState(run.target);
  const [parts, replaced] = [await partsOf(run, state, signal), replacedLoads(run, state)];
  const errors = await hazardsOf(step);
  const earlier = (await port.delivered()).filter((part) => replaced.includes(part.run));
  // Once they are removed, the first attempt's figures stay.
  if (state.hasReplaced && earlier.length > 0)
    await deps.reports.note(of.tenant, of.no, [
      {
        load: of.load ?? loadName,
        part: 'replaced',
        table: '',
        at: Date.now(),
        checks: [],
        replaced: await replacedRows(run, parts, earlier),
      },
    ]);
  return { parts, replaced, problems: errors.length > 0 ? errors : await repeatedRows(run, port, parts) };
};

export const stagedCounts = async (
  run: OpenRun,
  parts: readonly StagedPart[],
): Promise<Record<string, number>> => {
  const counts = new Map<string, number>();
  for (const { table, staged } of parts)
    counts.set(table, (counts.get(table) ?? 0) + (await countStaged(run.target, staged)));
  return Object.fromEntries(counts);
};

export const advanceCounters = async (
  { target, schema, plan }: OpenTarget,
  port: TargetPort,
): Promise<void> => {
  for (const counter of await readCounters(target, schema, writtenTables(plan))) await port.advance(counter);
};

/** `tables`: the read-back, if it is still current. */
type Written = { problems: Problem[]; tables?: ReadBack[] };

const writeFirst = async (step: Step): Promise<Written> => {
  const { run, port } = step;
  const { parts, replaced, problems } = await prepare(step);
  if (problems.length === 0) problems.push(...(await port.replace(replaced, run.run)));
  if (problems.length > 0) return { problems };
  if (!run.plan.loadOnly) {
    const tables = new Map(parts.map(({ table, staged }) => [table, staged.table]));
    await trackChanges(run.target, [...tables.values()]);
    await updateMirror(run.target, {
      parts: parts.map(({ table, entry, staged: { mapped, shared } }) => ({ table, entry, mapped, shared })),
    });
    await pushChanges(run.target, port.cutover(run.run), { onlyRemoving: true });
  }
  return port.write(run.run, parts);
};

/** Precedes each go/no-go. After the first, it only pushes what has changed and reads all rows back. */
const writeLive = async (step: Step): Promise<Written> => {
  const { run, port } = step;
  const cutover = port.cutover(run.run);
  await cutover.repair();
  const { delivered } = await mirrorState(run.target);
  const first: Written = delivered ? { problems: await hazardsOf(step) } : await writeFirst(step);
  if (first.problems.length > 0) return first;
  const { problems, hasChanged } = await pushChanges(run.target, cutover);
  return hasChanged ? { problems } : first;
};

export const deliverRows = async (step: Step): Promise<StepResult> => {
  const { deps, of, run, port, signal } = step;
  const isWanted = async (): Promise<boolean> => (await mirrorState(run.target)).stage === 'loading';
  const ended = resultOf([{ table: '', kind: 'ended', text: explained('deliver.ended', {}) }]);
  // A lingering attempt must neither disconnect an undo nor write after it.
  if (!(await isWanted())) return ended;
  await updateMirror(run.target, { touched: true });
  await port.lock(run.run);
  if (!(await isWanted()) || (await port.successor(run.run))) return ended;
  const { loadOnly } = run.plan;
  const stop = loadOnly ? undefined : await outOfStep(run, port);
  if (stop) return stop;
  const written = await (loadOnly ? writeFirst(step) : writeLive(step));
  if (written.problems.length > 0) return resultOf(written.problems);
  await advanceCounters(run, port);
  const delivered = await stagedCounts(run, await partsOf(run, await mirrorState(run.target), signal));
  await updateMirror(run.target, { delivered });
  const checks = deliveryChecks(delivered, written.tables ?? (await port.readBack(run.run)));
  await recordChecks(deps, { ...of, load: loadName, part: 'delivery', checks });
  const result = stepResultOf(checks);
  return loadOnly || result.verdict !== 'passed' ? result : noteVerified(run, port, delivered);
};
