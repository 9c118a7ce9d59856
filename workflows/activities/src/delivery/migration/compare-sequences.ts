/** Compares each sequence of the source with the one that continues it, by next value and step. */
import {
  isBeyond,
  readStates,
  type SequenceState,
  type SequenceStates,
  stepOf,
} from '@perennial/connectors/database/cutover/sequence-state';
import { planSequences, usesIn } from '@perennial/connectors/database/cutover/sequences';
import { qualified } from '@perennial/connectors/database/postgres/identifier';
import { sequenceItems } from '@perennial/domain/delivery/migration/coverage/list';
import type { SequencePosition } from '@perennial/domain/delivery/migration/coverage/rules';
import { columnKey, sequencesOf } from '@perennial/domain/delivery/migration/coverage/sequences';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { type SourcePositions, sourcePositions } from './counters.ts';
import type { StepDeps } from './deps.ts';
import { loadName, type RunRef } from './open-run.ts';
import { reportCheck } from './record-measured.ts';
import type { OpenRun } from './run-context.ts';

const headOf = (name: string) =>
  ({ level: 'L0', id: `sequence.${name.replaceAll(/[^\p{L}\p{N}._-]/gu, '')}`.slice(0, 100) }) as const;

/** `inUse`: the target may have issued numbers since, so a cycling sequence may be anywhere. */
const checkPosition = (
  { name: sequence, next, step }: SequencePosition,
  state: SequenceState | undefined,
  inUse: boolean,
): CheckResult => {
  const head = headOf(sequence);
  if (state === undefined)
    return { ...head, verdict: 'failed', ...evidenceOf('scope.sequenceMissing', { sequence }) };
  const [expected, actual] = [BigInt(next), state.last + state.step];
  const params = { sequence, next, step, targetNext: `${actual}`, targetStep: `${state.step}` };
  const isSameStep = state.step === BigInt(step);
  if (isSameStep && actual === expected)
    return { ...head, verdict: 'passed', ...evidenceOf('scope.sequenceEqual', params) };
  const isLater = state.cycles
    ? inUse
    : isBeyond(actual, expected, state.step) && (actual - expected) % state.step === 0n;
  return isSameStep && isLater
    ? { ...head, verdict: 'passed', ...evidenceOf('scope.sequenceAhead', params) }
    : { ...head, verdict: 'failed', ...evidenceOf('scope.sequenceDiffers', params) };
};

/** `planned` takes the place of what the target has now. */
export const checkPositions = async (
  run: OpenRun,
  positions: readonly SequencePosition[],
  { planned, inUse = false }: { planned?: SequenceStates; inUse?: boolean } = {},
): Promise<CheckResult[]> => {
  const existing = new Set(sequencesOf(await run.targetInfo()).map(({ name }) => name));
  const sqlName = ({ target }: SequencePosition): string => qualified(run.schema, target);
  const states = await readStates(
    run.target,
    positions.filter(({ target }) => existing.has(target)).map(sqlName),
  );
  return positions.map((one) =>
    checkPosition(one, planned?.get(sqlName(one)) ?? states.get(sqlName(one)), inUse),
  );
};

const compare = async (run: OpenRun, { own, named }: SourcePositions, planned?: SequenceStates) => {
  const items = sequenceItems(run.plan, await run.sourceInfo(), await run.targetInfo());
  const counters = new Map(own.map((counter) => [columnKey(counter), counter]));
  const positions: SequencePosition[] = [];
  const unread: CheckResult[] = [];
  for (const { name, pairs } of items.filter(({ outcome }) => outcome === 'compared'))
    for (const { to, column } of pairs) {
      const at = column ? counters.get(columnKey(column)) : named.get(name);
      if (at)
        positions.push({
          name,
          target: to.name,
          next: `${BigInt(at.last) + stepOf(at)}`,
          step: `${stepOf(at)}`,
        });
      else
        unread.push({
          ...headOf(name),
          verdict: 'inconclusive',
          ...evidenceOf('scope.sequenceUnread', { sequence: name }),
        });
    }
  return { positions, checks: [...unread, ...(await checkPositions(run, positions, { planned }))] };
};

/** Before the go/no-go: what the comparison would find after the sequences are set. Changes nothing. */
export const trySequences = async (run: OpenRun): Promise<CheckResult[]> => {
  const source = await sourcePositions(run);
  const uses = await usesIn(run.target, run.schema, writtenTables(run.plan));
  const moved = await planSequences(run.target, run.schema, uses, source);
  return (await compare(run, source, moved)).checks;
};

/** After the sequences were set. Records the source's positions, against which `migrate prove` checks the target. */
export const compareSequences = async (
  { reports }: StepDeps,
  { tenant, no }: RunRef,
  run: OpenRun,
  source: SourcePositions,
): Promise<CheckResult[]> => {
  const { positions, checks } = await compare(run, source);
  await reports.note(tenant, no, [
    {
      load: loadName,
      part: 'sequences',
      table: '',
      at: Date.now(),
      checks: checks.map(reportCheck),
      positions,
    },
  ]);
  return checks;
};
