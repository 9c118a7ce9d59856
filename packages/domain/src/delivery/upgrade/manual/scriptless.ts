/** A plan without scripts needs no shell at its sites, and so no target. */
import type { ScriptedPlan, UpgradePlan } from '../plan/rules.ts';
import { type Script, scriptsIn } from '../plan/scripts.ts';
import type { TargetRef } from '../target/rules.ts';
import { scriptedPlan } from './scripted.ts';

/** Without the probes of requirements, which are left to a person where they cannot run. */
export const requiredScripts = (plan: object): Script[] => scriptsIn({ ...plan, requirements: undefined });

export const isScriptless = (plan: object): boolean => requiredScripts(plan).length === 0;

type Routes = {
  target?: TargetRef | undefined;
  connection?: string | undefined;
  readOnlyConnection?: string | undefined;
};

/** What Perennial itself can do at a site. Without a shell it reads no files, and tables only if it can reach them. */
export const planAt = (
  plan: UpgradePlan,
  { target, connection, readOnlyConnection }: Routes,
): ScriptedPlan => {
  if (!isScriptless(plan)) return scriptedPlan(plan);
  const { data: { engine, volatile } = {}, ...rest } = scriptedPlan(plan);
  const hasDatabase = (connection ?? readOnlyConnection) !== undefined || target?.kind === 'agent';
  return engine && hasDatabase ? { ...rest, data: { engine, ...(volatile && { volatile }) } } : rest;
};
