/** Completes a plan before it is validated and hashed, so that signatures bind the commands that will run. */

import { inEachDatabase } from '@perennial/domain/delivery/site-data/each-database';
import { siteData } from '@perennial/domain/delivery/site-data/schema';
import { crossFieldErrors } from '@perennial/domain/delivery/upgrade/plan/cross-field';
import { parseUpgradePlan } from '@perennial/domain/delivery/upgrade/plan/read';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { upgradePlanFile } from '@perennial/domain/delivery/upgrade/plan/schema';
import { resolveRehearsal } from '@perennial/domain/delivery/upgrade/rehearsal/resolve';
import { defaultCopyPolicy } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import type { FieldFault } from '@perennial/domain/errors';
import { type ParsedPlan, planReader } from '@perennial/domain/input/plan-file';
import { memberOf, membersOf } from '@perennial/domain/input/salvage';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { ProductFile } from '../model.ts';
import { resolveWriters } from './resolve-writers.ts';
import { dataOf } from './site.ts';
import { builtInRecipe, checksOf, recipeOf } from './upgrade.ts';

const resolvable = z.looseObject({ recipe: z.looseObject({}).optional() });

const productOf = (plan: unknown): unknown => memberOf(memberOf(plan, 'release'), 'product');

const scripts = z.looseObject({
  run: z.string(),
  check: z.string().optional(),
  undo: z.unknown().optional(),
});

/** A migration runs for each covered database, unless it reads their names itself. An invalid step is left for validation. */
const forEachDatabase = (step: unknown): unknown => {
  const { data } = scripts.safeParse(step);
  if (!data?.run.trim() || data.run.includes('PERENNIAL_DATABASES')) return step;
  const { run, check, undo } = data;
  return {
    ...data,
    run: inEachDatabase(run),
    ...(check && { check: inEachDatabase(check) }),
    ...(typeof undo === 'string' && undo && { undo: inEachDatabase(undo) }),
  };
};

/** What the plan says takes precedence: step by step in `recipe`, and otherwise field by field. */
export const resolvePlan = (value: unknown, files: readonly ProductFile[]): unknown => {
  const written = resolvable.safeParse(value).data;
  if (!written) return value;
  const file = files.find(({ product }) => product === productOf(written));
  const data = siteData.safeParse(written.data).data ?? (file && dataOf(file));
  const own: Record<string, unknown> = { ...(file?.commands && recipeOf(file.commands)), ...written.recipe };
  const builtIn = builtInRecipe(data, own);
  const resolved = {
    checks: file && checksOf(file),
    exclude: file?.exclude,
    regression: file?.regression ?? [],
    invariants: file?.invariants ?? [],
    data,
    // Spelled out for the signers. A plan without built-in steps keeps its hash.
    safetyCopy: builtIn.snapshot && defaultCopyPolicy,
    ...written,
    recipe: (file?.commands ?? written.recipe) && { migrate: [] as unknown[], ...builtIn, ...own },
  };
  const writers = resolveWriters(resolved, {
    ofProduct: file?.writers,
    engine: data?.engine,
    isDefault: Boolean(builtIn.snapshot && !own.snapshot && own.stop),
  });
  if (data?.engine && Array.isArray(resolved.recipe?.migrate))
    resolved.recipe.migrate = resolved.recipe.migrate.map(forEachDatabase);
  return Object.fromEntries(membersOf({ ...resolveRehearsal(resolved, file?.scratch), writers }));
};

const unresolvedFaults = (plan: unknown): FieldFault[] => {
  const product = productOf(plan);
  return memberOf(plan, 'recipe') === undefined && typeof product === 'string'
    ? [{ path: '/release/product', code: 'product', ...msg('product.noCommands', { product }) }]
    : [];
};

export const resolvingReader = (files: readonly ProductFile[]) =>
  planReader<UpgradePlan>(
    upgradePlanFile,
    (plan) => [...unresolvedFaults(plan), ...crossFieldErrors(plan)],
    undefined,
    (value) => resolvePlan(value, files),
  );

/** Validates a plan without its product file: a part that the file may supply is not reported as missing. */
export const parseUnresolvedPlan = (text: string, format?: 'yaml' | 'json'): ParsedPlan<unknown> => {
  const parsed = parseUpgradePlan(text, format);
  if ('plan' in parsed || !parsed.lineOf) return parsed;
  const hasSnapshot = memberOf(memberOf(parsed.value, 'recipe'), 'snapshot') !== undefined;
  const mayBeSupplied = ({ path, code }: FieldFault): boolean =>
    (code === 'missing' && /^\/(recipe(\/\w+)?|checks|regression|invariants)$/.test(path)) ||
    (code === 'rollback' && !hasSnapshot && /^\/recipe\/(apply|migrate)\//.test(path));
  const faults = parsed.faults.filter((fault) => !mayBeSupplied(fault));
  return faults.length > 0 ? { ...parsed, faults } : { plan: parsed.value, lineOf: parsed.lineOf };
};
