/** The way of a change, as a function of its record and the next step. */
import { checkKinds } from '../../desk/ticket/rules.ts';
import {
  type ChangeCheck,
  type ChangeRecord,
  type ChangeRefusal,
  type ChangeState,
  type ChangeStep,
  changeSteps,
  effectivenessAfterMs,
} from './rules.ts';

type Name = ChangeStep['name'];

const from: Record<Name, readonly ChangeState[]> = {
  'ask': ['open', 'rejected'],
  'grant': ['approving'],
  'refuse': ['approving', 'approved'],
  'lapse': ['approving', 'approved'],
  'execute': ['approved'],
  'verify': ['executing', 'verifying'],
  'rollback': ['executing', 'verifying'],
  'close': ['verifying'],
  'withdraw': ['open', 'approving', 'approved', 'rejected'],
  // Who looks again has found out something new; the first answer stands in the trail.
  'assess': ['closed'],
};

/** Of each kind the check recorded last counts. */
export const lastChecks = (checks: readonly ChangeCheck[]): ChangeCheck[] =>
  checkKinds.flatMap((kind) => checks.findLast((check) => check.kind === kind) ?? []);

/** Why the step cannot be taken by `actor` (an id); undefined where it can. */
export const refusalOfStep = (
  record: ChangeRecord,
  step: ChangeStep,
  actor: string,
): ChangeRefusal | undefined => {
  if (!from[step.name].includes(record.state)) return 'state';
  if (step.name === 'verify' && record.risk !== 'standard' && record.executor?.id === actor)
    return 'person.executor';
  if (step.name !== 'close') return undefined;
  const last = lastChecks(record.checks);
  if (last.some(({ result }) => result === 'fail')) return 'checks.failed';
  return last.length < checkKinds.length ? 'checks.missing' : undefined;
};

/** Taken by the approval when it is decided, and by nobody else. */
const ofApproval: readonly Name[] = ['grant', 'refuse', 'lapse'];

/** What people can do next. */
export const stepsFrom = (state: ChangeState): Name[] =>
  changeSteps.filter((name) => from[name].includes(state) && !ofApproval.includes(name));

const after = (record: ChangeRecord, step: ChangeStep, actor: string, at: number): Partial<ChangeRecord> => {
  switch (step.name) {
    case 'ask':
      return { state: 'approving', approval: step.approval };
    case 'grant':
      return { state: 'approved' };
    case 'refuse':
      return { state: 'rejected' };
    case 'lapse':
      return { state: 'open' };
    case 'execute':
      return { state: 'executing', executor: step.executor, executedAt: at };
    case 'verify':
      return { state: 'verifying', checks: [...record.checks, ...step.checks] };
    case 'rollback': {
      const { result, reason, approval } = step;
      return {
        state: 'rolled-back',
        endedAt: at,
        rollback: { at, result, reason, by: actor, ...(approval && { approval }) },
      };
    }
    case 'close':
      return {
        state: 'closed',
        endedAt: at,
        effectiveness: { dueAt: at + effectivenessAfterMs[record.risk] },
      };
    case 'withdraw':
      return { state: 'withdrawn', endedAt: at };
    case 'assess': {
      const { result, note } = step;
      const dueAt = record.effectiveness?.dueAt ?? at;
      return { effectiveness: { dueAt, result, note, by: actor, at } };
    }
  }
};

/** The record after a step that is not refused. `at`: epoch ms. */
export const applyStep = (
  record: ChangeRecord,
  step: ChangeStep,
  actor: string,
  at: number,
): ChangeRecord => ({
  ...record,
  ...after(record, step, actor, at),
  updatedAt: at,
  rev: record.rev + 1,
});
