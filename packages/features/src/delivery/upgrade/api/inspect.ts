import { checkUpgrade, chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import type { KnownSite, PlanFinding, UpgradeFacts } from '@perennial/domain/delivery/upgrade/check/facts';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { type ValidPlanFields, validPlanFields } from '@perennial/domain/delivery/upgrade/plan/valid-fields';
import type { FieldFault } from '@perennial/domain/errors';
import { withRemedy } from '@perennial/domain/input/advice';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type Given,
  type OtherFaults,
  type planBody,
  planBodyReader,
} from '@perennial/feature-kit/http/plan-body';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import type { Context } from 'hono';
import type { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { productsOf } from '../../../prevention/product/queries/of-site.ts';
import { resolvePlan, resolvingReader } from '../../../prevention/product/rules/resolve-plan.ts';
import { withUploadedArtefacts } from './artefacts.ts';
import { withRequirements } from './requirements.ts';

export type Known = Pick<UpgradeFacts, 'author' | 'rehearsedMs' | 'begun'> & { change?: string };

/** `customer`: the only one concerned, if it is one. */
export type Inspected = {
  findings: PlanFinding[];
  facts: UpgradeFacts;
  sites: KnownSite[];
  customer: string | undefined;
};

/** The plan held against the registers as they are now. */
export const inspectPlan = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
  { plan, lineOf }: { plan: ValidPlanFields } & Pick<Given<UpgradePlan>, 'lineOf'>,
  known: Known = {},
): Promise<Inspected> => {
  const facts = await upgradeFacts(store, scope, plan, { now: now(), ...known });
  const sites = chosenSites(plan, facts);
  const [customer, ...others] = new Set(sites.map((site) => site.customer));
  return {
    findings: checkUpgrade(plan, facts, lineOf),
    facts,
    sites,
    customer: others.length === 0 ? customer : undefined,
  };
};

/** The errors among the findings: with them nothing is started. */
export const faultsAmong = (findings: readonly PlanFinding[]): FieldFault[] =>
  findings
    .filter(({ level }) => level === 'error')
    .map(({ path, code, line, ...finding }) => ({
      path,
      code,
      ...withRemedy(finding),
      ...(line === undefined ? {} : { line }),
    }));

/** Reads a request's plan and completes it from its product file and release. An invalid plan's errors include those of the registers. */
export const readPlanBody = async <S extends z.ZodType<z.output<typeof planBody>>>(
  c: Context,
  schema: S,
  deps: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
) => {
  const files = (await productsOf(deps.store, scope)).map(({ file }) => file);
  const others: OtherFaults = async (value) =>
    faultsAmong(
      (await inspectPlan(deps, scope, { plan: validPlanFields(resolvePlan(value, files)) })).findings,
    );
  const read = await planBodyReader<UpgradePlan>({ ...resolvingReader(files), planHash })(c, schema, others);
  const plan = await withRequirements(
    deps.store,
    scope,
    await withUploadedArtefacts(deps.store, scope, read.given.plan),
  );
  return { ...read, given: { ...read.given, plan, hash: planHash(plan) } };
};
