/**
 * An action that a person does. It has no activity and no timeout: only a report ends it, and no rollback starts
 * before that.
 */
import { isRollingBack, type ManualTask } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Action, isDown, nextAction, rollbackActions, savesCopies } from './actions.ts';
import type { Draft } from './draft.ts';
import type { Current, WorkflowState } from './state.ts';
import { rollbackMs, windowNeededMs } from './time.ts';

const firstEscalationMs = 15 * 60_000;
/** A window that lasts longer is practically open-ended. */
const horizonMs = 30 * 86_400_000;

export const openTask = ({ state: { record }, now, emit }: Draft, { task, name, stage }: Action): void => {
  if (!task) return;
  emit({ kind: 'task-opened', data: { step: name, role: task.role } });
  record.task = { ...task, number: record.seq, action: name, stage, since: now };
  if (task.kind === 'baseline') delete record.uploads?.[task.id];
};

export const currentOf = ({ number, action, since, timeoutMs }: ManualTask): Current => ({
  key: `task ${number}`,
  name: action,
  since,
  endsBy: since + timeoutMs,
  bound: 'step',
});

const turnBackOf = (state: WorkflowState, { since }: ManualTask): number | undefined => {
  const { window } = state.record;
  const action = nextAction(state);
  if (!window || window.to > since + horizonMs || !action || isRollingBack(state.record)) return undefined;
  return isDown(action) && windowNeededMs(state, action) > 0 ? window.to - rollbackMs(state) : undefined;
};

/** A result can be corrected while it blocks the site, and a baseline until the installation begins. */
const isCorrectable = (
  { record, terms, done }: WorkflowState,
  { kind, action, stage }: ManualTask,
): boolean => {
  if (record.outcome || record.heldRollback || isRollingBack(record) !== (stage === 'rollback')) return false;
  if (record.blockers.some(({ step }) => step === action)) return true;
  const hasBegun =
    stage === 'rollback'
      ? record.rollback?.copy?.isDue !== true
      : [...terms.apply, ...terms.migrate].some(({ id }) => record.begun.includes(id));
  return kind === 'baseline' && done.includes(action) && !hasBegun;
};

export const updateTasks = ({ state }: Draft): void => {
  const { record } = state;
  if (record.correctable) record.correctable = record.correctable.filter((one) => isCorrectable(state, one));
  if (!record.task) return;
  const at = turnBackOf(state, record.task);
  if (at === undefined) delete record.task.turnBackAt;
  else record.task.turnBackAt = at;
};

/** After a failed report its person may be repairing the site, so only a rollback that first asks a person starts by itself. */
export const mayBeAtWork = (state: WorkflowState): boolean => {
  const { terms, record } = state;
  if (!nextAction(state)?.task) return false;
  const [first] = rollbackActions(terms, {
    begun: record.begun,
    fromService: false,
    copy: { isDue: savesCopies(terms) },
  });
  return !first?.task;
};

type TaskDeadline = { at: number; kind: 'remind' | 'turn-back'; label: string };

export const turnBackDeadline = (
  { passedTurnBack }: WorkflowState,
  at: number | undefined,
): TaskDeadline[] =>
  at === undefined || at === passedTurnBack ? [] : [{ at, kind: 'turn-back', label: 'turn-back point' }];

/** A reminder when the time is up, then escalations at doubling intervals. */
const reminderAt = ({ since, timeoutMs, reminded = 0 }: ManualTask): number =>
  since + timeoutMs + firstEscalationMs * (2 ** reminded - 1);

export const taskDeadlines = (state: WorkflowState): TaskDeadline[] => {
  const { task } = state.record;
  if (!task) return [];
  const label = task.reminded ? 'escalate the manual step' : 'remind of the manual step';
  return [{ at: reminderAt(task), kind: 'remind', label }, ...turnBackDeadline(state, task.turnBackAt)];
};

export const remind = ({
  state: {
    record: { task },
  },
  now,
  emit,
}: Draft): void => {
  if (!task) return;
  // Those that fell due during an outage are sent as one.
  while (reminderAt(task) <= now) task.reminded = (task.reminded ?? 0) + 1;
  emit({
    kind: task.reminded === 1 ? 'task-reminded' : 'task-escalated',
    data: { step: task.action, role: task.role },
  });
};

export const passTurnBack = ({ state, emit }: Draft, at: number): void => {
  const { name = '', task } = nextAction(state) ?? {};
  state.passedTurnBack = at;
  emit({ kind: 'turn-back-escalated', data: { step: name, ...(task && { role: task.role }) } });
};
