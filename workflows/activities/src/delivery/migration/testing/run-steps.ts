/** The steps of a run on real databases, in the order in which the workflow asks for them. */
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import type { JobHandlers } from '../../migration-job/answer.ts';
import { jobHandlers } from '../../migration-job/handlers.ts';
import { copyActivities, migrationSteps } from '../create.ts';
import type { StepDeps } from '../deps.ts';
import { asActivity } from './as-activity.ts';

export type Steps = {
  /** Runs the steps up to the first sync round. Returns their findings. */
  load: () => Promise<string[]>;
  /** One sync round while the source is in use. */
  follow: () => Promise<string[]>;
  /** With the source quiet: the final sync and a full verification. */
  last: () => Promise<string[]>;
  /** One step of the cutover or the rollback. */
  step: (step: 'setSequences' | 'verifyReverse') => Promise<string[]>;
  end: () => Promise<void>;
  /** One step of reverse replication. */
  reverse: (step: 'startReverse' | 'applyReverse' | 'closeReverse' | 'stopReverse') => Promise<string[]>;
  /** Job handlers, their dependencies and this run's identifiers. */
  jobs: JobHandlers;
  deps: StepDeps;
  of: { tenant: string; no: string; planHash: string; load: string };
};

let runs = 0;

/** `urls` by the names of the plan's connections. */
export const stepsOf = (plan: Plan, urls: Readonly<Record<string, string>>): Steps => {
  runs += 1;
  const measured: Measured[] = [];
  const deps: StepDeps = {
    planOf: async () => plan,
    resolveSecret: async (name) => {
      const url = urls[name];
      if (url === undefined) throw new RangeError(`nobody has said where ${name} is`);
      return url;
    },
    reports: {
      note: async (_tenant, _no, some) => void measured.push(...some),
      measured: async (_tenant, _no, part) =>
        measured.filter((one) => part === undefined || one.part === part),
      sources: () => Promise.reject(new Error('nobody writes a report here')),
      seal: () => Promise.reject(new Error('nobody writes a report here')),
    },
  };
  const [steps, copying] = [migrationSteps(deps), copyActivities(deps)];
  const of = { tenant: 'test', no: `M-${runs}`, planHash: 'a'.repeat(64), load: 'load', fence: 1 };
  const found = async (step: string, work: () => Promise<StepResult>): Promise<string[]> => {
    const { verdict, findings } = await asActivity(work);
    if (verdict === 'passed') return [];
    return [`${step} ${verdict}`, ...findings.map((one) => `${one.table ?? ''} ${one.id}: ${one.evidence}`)];
  };
  const copy = async (table: string): Promise<void> => {
    const ref = { ...of, table, attempt: 1 };
    let { done } = await asActivity(() => copying.planTable(ref));
    while (!done) {
      const lanes = await Promise.all(
        [0, 1].map((lane) => asActivity(() => copying.copyLane({ ...ref, lane, chunks: 4 }))),
      );
      done = lanes.some((lane) => lane.done);
    }
  };
  return {
    of,
    deps,
    jobs: jobHandlers(deps),
    step: (step) => found(step, () => steps[step]({ ...of, late: false })),
    reverse: (step) => found(step, () => steps[step]({ ...of, late: false })),
    load: async () => {
      const before = [
        ...(await found('probe', () => steps.probe(of))),
        ...(await found('profile', () => steps.profile(of))),
      ];
      if (before.length > 0) return before;
      const begun = await found('startDelta', () => steps.startDelta(of));
      for (const { name } of plan.tables) await copy(name);
      const verified: string[] = [];
      for (const { name: table } of plan.tables)
        verified.push(...(await found(`verifyTable ${table}`, () => steps.verifyTable({ ...of, table }))));
      return [...begun, ...verified];
    },
    follow: () => found('applyDelta', () => steps.applyDelta(of)),
    last: async () => [
      ...(await found('lastDelta', () => steps.lastDelta(of))),
      ...(await found('verifyTouched', () => steps.verifyTouched(of))),
    ],
    end: async () => {
      await asActivity(() => steps.stopDelta(of));
    },
  };
};
