/** A drafted run into MySQL, with its steps in the workflow's order. */
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import { draftFromMapping } from '@perennial/domain/delivery/migration/draft/from-mapping';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Plan, Source } from '@perennial/domain/delivery/migration/plan/rules';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { jobHandlers } from '../../../migration-job/handlers.ts';
import { copyActivities, migrationSteps } from '../../create.ts';
import type { StepDeps } from '../../deps.ts';
import { asActivity } from '../../testing/as-activity.ts';

export type Ends = { no: string; kind: Source['kind']; source: string; target: string; staging: string };

/** Its methods return the evidence of whatever did not pass. */
export const deliveryRun = async (
  ends: Ends,
  mapping?: string,
  changes: Partial<Plan> = {},
  loadOnly = true,
) => {
  const measured: Measured[] = [];
  const urls: Record<string, string> = { 'env:OLD': ends.source, 'built-in': ends.staging };
  const deps: StepDeps = {
    planOf: async () => plan,
    resolveSecret: async (name) => urls[name] ?? ends.target,
    reports: {
      note: async (_tenant, _no, some) => void measured.push(...some),
      measured: async (_tenant, _no, part) => measured.filter((one) => !part || one.part === part),
      sources: async () => undefined,
      seal: () => Promise.reject(new Error('no report in this test')),
    },
  };
  const [jobs, steps, copying] = [jobHandlers(deps), migrationSteps(deps), copyActivities(deps)];
  const job = { tenant: 'test', id: 'job' };
  // Each run has another name for the target, and none states its kind.
  const sides = {
    source: { kind: ends.kind, connection: 'env:OLD' },
    target: { kind: 'postgres', connection: `secret:${ends.no}` },
  } as const;
  const from = await jobs.introspect({ database: sides.source }, job);
  const to = await jobs.introspect({ database: sides.target, asTarget: true }, job);
  const drafted = mapping
    ? draftFromMapping(from, to, { ...sides, loadOnly }, { text: mapping })
    : draftPlan(from, to, { ...sides, loadOnly });
  const parsed = 'text' in drafted ? parsePlan(drafted.text) : drafted;
  if (!('plan' in parsed)) throw new Error(JSON.stringify(parsed));
  const plan: Plan = { ...parsed.plan, ...changes };
  const ref = { tenant: 'test', no: ends.no, planHash: 'a'.repeat(64), fence: 1, late: false, load: 'load' };
  type Step = (of: typeof ref) => Promise<StepResult>;
  const take = async (all: Step[], load = 'load'): Promise<string[]> => {
    for (const step of all) {
      const { verdict, findings } = await asActivity(() => step({ ...ref, load }));
      if (verdict !== 'passed')
        return findings.length > 0 ? findings.map(({ evidence }) => evidence) : [verdict];
    }
    return [];
  };
  const copies = plan.tables.map(
    ({ name: table }): Step =>
      async (load) => {
        const of = { ...load, table, attempt: 1 };
        let { done } = await copying.planTable(of);
        while (!done) ({ done } = await copying.copyLane({ ...of, lane: 0, chunks: 10 }));
        return steps.verifyTable(of);
      },
  );
  const staging = [steps.startDelta, ...copies, steps.verifyInvariants, steps.setSequences];
  return {
    plan,
    measured,
    /** Each step runs twice, as after a worker was killed before it could report. */
    steps: (names: string, more = {}) =>
      take(
        names
          .split(' ')
          .flatMap((name): Step[] =>
            Array(2).fill((of: typeof ref) => Reflect.get(steps, name)({ ...of, ...more })),
          ),
      ),
    stalled: async () =>
      (await asActivity(() => steps.applyReverse(ref))).stalled?.map(({ evidence }) => evidence),
    copy: () => take([steps.startDelta, ...copies]),
    laterWrites: async () => (await jobs['list-later-writes']({ ...ref, query: { limit: 50 } }, job)).writes,
    validate: async (level = 'error') => {
      const { source, target, facts } = await jobs['inspect-plan']({ plan }, job);
      return checkPlan(plan, source, target, facts).flatMap((one) =>
        one.level === level ? one.message : [],
      );
    },
    probe: () => take([steps.probe]),
    rehearse: () =>
      take([steps.prepareRehearsal, ...copies, steps.checkLoad, steps.endRehearsal], 'rehearsal-1'),
    stage: () => take(staging),
    deliver: () => take([steps.deliver]),
    load: () => take([...staging, steps.deliver, steps.clearStaging]),
    reconcile: () => take([steps.reconcile]),
    checkTarget: () => take([steps.checkTarget]),
    clear: () => take([steps.clearStaging]),
    abort: () => take([steps.discardLoad, steps.clearStaging]),
    prove: async (inService?: { ended: boolean }) =>
      (await jobs.prove({ ...ref, deep: true, ...(inService && { inService }) }, job)).results.flatMap(
        (one) => (one.verdict === 'passed' ? [] : one.evidence),
      ),
  };
};
