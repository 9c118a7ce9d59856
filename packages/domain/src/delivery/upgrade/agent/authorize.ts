/** Checks that a task exactly matches the signed plan. The agent does this before it runs anything. */
import { canonicalize } from '../../../platform/signature/canonicalize.ts';
import { probeHash, type ShownPlan, type SitePart, shownHash } from '../plan/hash.ts';
import type { Step } from '../plan/rules.ts';
import { recipeSteps } from '../plan/steps.ts';
import type { AgentTask, AgentWork, ProbeWork } from './task.ts';

const scriptsIn = ({ recipe, checks, regression, invariants }: SitePart): string[] => [
  ...[recipe.version, recipe.prerequisites].flatMap((step) => step?.run ?? []),
  ...[...checks, ...regression, ...invariants].flatMap(({ probe }) =>
    probe.kind === 'command' ? [probe.run] : [],
  ),
];

/** Only an invariant may return its whole result. */
const hasProbe = ({ checks, regression, invariants }: SitePart, { probe, whole }: ProbeWork): boolean =>
  (whole ? invariants : [...checks, ...regression, ...invariants]).some(
    (one) => canonicalize(one.probe) === canonicalize(probe),
  );

const isRequirementTest = ({ tests = [] }: SitePart, work: AgentWork): boolean => {
  if (work.kind === 'ask') return tests.includes(probeHash({ kind: 'command', run: work.question.script }));
  return work.kind === 'probe' && !work.whole && tests.includes(probeHash(work.probe));
};

/** Must match exactly, except that the timeout may be shortened to fit the window. */
const isStep = (asked: Step, planned: Step): boolean =>
  asked.timeoutMs <= planned.timeoutMs &&
  canonicalize({ ...asked, timeoutMs: planned.timeoutMs }) === canonicalize(planned);

/** Any other name could change what a script does: `PATH`, `LD_PRELOAD`. */
const foreignVariables = (env: Record<string, string>): string[] =>
  Object.keys(env).filter((name) => !/^PERENNIAL_[A-Z0-9_]+$/.test(name));

type PlannedWork =
  | Exclude<AgentWork, { kind: 'facts' | 'identity' | 'check' | 'link' | 'survey' }>
  | (Extract<AgentWork, { kind: 'survey' }> & { planHash: string });

/** Other work is bounded by the agent itself: by its own script, its signed check set and its list of databases. */
export const isPlanned = (work: AgentWork): work is PlannedWork =>
  work.kind === 'survey'
    ? work.planHash !== undefined
    : !['facts', 'identity', 'check', 'link'].includes(work.kind);

/** The plan that a task claims to be part of, and its variables. */
export const bindingOf = (work: PlannedWork): { planHash: string; env?: Record<string, string> } =>
  work.kind === 'execute' ? work.order : work.kind === 'ask' ? work.question : work;

export const planOf = (work: AgentWork, shown: readonly ShownPlan[]): ShownPlan | undefined =>
  isPlanned(work) ? shown.find((one) => shownHash(one) === bindingOf(work).planHash) : undefined;

/** Returns why the task is refused, or undefined if it may run. */
export const refusalOfTask = ({ work }: AgentTask, shown: readonly ShownPlan[]): string | undefined => {
  if (!isPlanned(work)) return undefined;
  const { planHash, env = {} } = bindingOf(work);
  const plan = planOf(work, shown);
  if (!plan) return `no plan ${planHash} was shown`;
  const [foreignVariable] = foreignVariables(env);
  if (foreignVariable !== undefined) return `${foreignVariable} is no variable of a plan`;
  if (work.kind === 'survey' || isRequirementTest(plan.atSite, work)) return undefined;
  if (work.kind === 'tool')
    return work.call.tool === 'tables' && !plan.atSite.data ? 'the signed plan has no `data`' : undefined;
  if (work.kind === 'probe')
    return hasProbe(plan.atSite, work) ? undefined : 'the probe is not in the signed plan';
  if (work.kind === 'ask')
    return scriptsIn(plan.atSite).includes(work.question.script)
      ? undefined
      : 'the script does not stand in the plan';
  const { step } = work.order;
  return recipeSteps(plan.atSite.recipe).some((one) => isStep(step, one))
    ? undefined
    : `step ${step.id} does not stand so in the plan`;
};
