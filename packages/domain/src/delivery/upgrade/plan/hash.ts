/** A plan is hashed in two halves, so that an agent can verify its half without seeing other customers' data. */
import { createHash } from 'node:crypto';
import { canonicalize } from '../../../platform/signature/canonicalize.ts';
import { hasInstructions, scriptedPlan } from '../manual/scripted.ts';
import type { Probe, Recipe, ScriptedPlan, Step, UpgradePlan } from './rules.ts';

/** The steps and checks that run at a site. */
export type SitePart = Pick<
  ScriptedPlan,
  'release' | 'recipe' | 'checks' | 'regression' | 'invariants' | 'data' | 'artefacts'
> & {
  version?: 2;
  /** The probes of the requirements, by `probeHash`: some belong to other customers. */
  tests?: string[];
};

/** `rest`: SHA-256 of the other half, which names sites, reasons and people. */
export type ShownPlan = { atSite: SitePart; rest: string };

const sha256 = (value: unknown): string => createHash('sha256').update(canonicalize(value)).digest('hex');

/** An agent is sent only the script of a command. */
export const probeHash = (probe: Probe): string => sha256(probe.kind === 'command' ? probe.run : probe);

export const requirementProbes = ({ requirements = [] }: Pick<UpgradePlan, 'requirements'>): Probe[] =>
  requirements.flatMap(({ tests }) => tests.flatMap((test) => (test.kind === 'probe' ? test.probe : [])));

/** An agent reads the recipe only as a list of allowed steps, and released ones reject a new key or a 51st step in a list. */
const withHoldSteps = (recipe: Recipe, steps: Step[] = []): Recipe => {
  if (steps.length === 0) return recipe;
  const list = recipe.apply.length <= recipe.migrate.length ? 'apply' : 'migrate';
  return { ...recipe, [list]: [...recipe[list], ...steps] };
};

export const showPlan = (plan: UpgradePlan): ShownPlan => {
  const { release, recipe, checks, regression, invariants, data, artefacts, ...rest } = scriptedPlan(plan);
  const tests = requirementProbes(plan).map(probeHash);
  const atSite: SitePart = {
    release,
    recipe: withHoldSteps(recipe, plan.writers?.steps),
    checks,
    regression,
    invariants,
    ...(data && { data }),
    ...(artefacts && { artefacts }),
    ...(tests.length > 0 && { tests }),
    // It selects the shell. Version 1 is left out, to keep the hashes of those plans.
    ...(plan.version === 2 && { version: plan.version }),
  };
  // Instructions are signed in the half that no agent sees.
  return { atSite, rest: sha256(hasInstructions(plan) ? plan : rest) };
};

/** Equals the hash of the whole plan. */
export const shownHash = ({ atSite, rest }: ShownPlan): string => sha256({ atSite: sha256(atSite), rest });

/** SHA-256 in hex: what an approval binds. Comments and the order of fields do not count. */
export const planHash = (plan: UpgradePlan): string => shownHash(showPlan(plan));
