import type { Site } from '@perennial/domain/customers/register/schema';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { hourFindings } from '@perennial/domain/delivery/migration/check/hours';
import type { Finding } from '@perennial/domain/delivery/migration/check/rules';
import { windowFindings } from '@perennial/domain/delivery/migration/check/windows';
import { downtimeFindings } from '@perennial/domain/delivery/migration/describe/downtime';
import { type Copied, copiedBefore } from '@perennial/domain/delivery/migration/describe/estimate';
import { planFinding } from '@perennial/domain/delivery/migration/message';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { advice, withRemedy } from '@perennial/domain/input/advice';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { calendarsKnown } from '@perennial/domain/platform/flow/phase-plan/of-plan';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { siteSchedules } from '@perennial/store/delivery/site/schedule';
import type { IntakeDeps } from '../../../api-deps.ts';
import { askWorker } from './job.ts';
import type { GivenPlan, Judge } from './plan-body.ts';

/**
 * `customer`: whose site it is; undefined where there is no such site, which is among the findings then. `copied`: how
 * quickly its machines have copied before.
 */
export type Inspected = {
  customer: string | undefined;
  copied: Copied | undefined;
  findings: Finding[];
  source: SchemaInfo;
  target: SchemaInfo;
};

const noSite = (name: string): Finding => ({
  level: 'error',
  path: '/site',
  code: 'unknown',
  ...advice(msg('site.notFound', { site: name }), msg('remedy.listSites')),
});

/** Freezes and calendars are read for those plans only that keep to them. */
const windowFindingsOf = async (
  { store, now }: IntakeDeps,
  scope: Scope,
  plan: Plan,
  site: Site,
): Promise<Finding[]> =>
  plan.cutover?.withinWindows ? windowFindings(plan, (await siteSchedules(store, scope))(site), now()) : [];

/** Calendars are read for those plans only that name one for a phase. */
const hourFindingsOf = async ({ store }: IntakeDeps, scope: Scope, plan: Plan): Promise<Finding[]> =>
  Object.values(plan.phases ?? {}).some(({ hours }) => hours !== undefined)
    ? hourFindings(plan, calendarsKnown(await store.calendars.list(scope)))
    : [];

/** Among so many of its runs. */
const lastRuns = 5;

/** What a worker says is wrong with the plan stands at its line, too. */
const atLines = async <T>(lineOf: GivenPlan['lineOf'], ask: () => Promise<T>): Promise<T> => {
  try {
    return await ask();
  } catch (error) {
    if (!(error instanceof DomainError) || lineOf === undefined || !error.details.errors) throw error;
    const errors = withLines(error.details.errors, lineOf);
    throw new DomainError(error.code, error.text, { ...error.details, errors }, { cause: error });
  }
};

/** The plan held against its site and both databases, as they are now. Nothing is written to either. */
export const inspectPlan = async (
  deps: IntakeDeps,
  scope: Scope,
  { plan, lineOf }: Pick<GivenPlan, 'plan' | 'lineOf'>,
  key: string | undefined,
): Promise<Inspected> => {
  const site = await deps.store.registers.get(scope, 'sites', plan.site);
  const customer = site?.customer;
  const question = { kind: 'inspect-plan', asks: { plan } } as const;
  const about = { ...(customer === undefined ? {} : { customer }), key };
  const { source, target, facts } = await atLines(lineOf, async () => {
    const { answer } = await askWorker(deps, scope, question, about);
    return answer;
  });
  const runs = await deps.store.migrations.list(scope, { site: plan.site, limit: lastRuns });
  const copied = copiedBefore(runs.items);
  const ofSite = [
    ...(plan.version < 3
      ? [planFinding('error', '/version', 'plan.oldVersion', { version: plan.version })]
      : []),
    ...(site ? await windowFindingsOf(deps, scope, plan, site) : [noSite(plan.site)]),
    ...(await hourFindingsOf(deps, scope, plan)),
    ...downtimeFindings(plan, source, copied),
  ];
  return {
    customer,
    copied,
    source,
    target,
    findings: [
      ...(lineOf ? withLines(ofSite, lineOf) : ofSite),
      ...checkPlan(plan, source, target, facts, lineOf),
    ],
  };
};

/** The errors among the findings: with them nothing is started. */
export const faultsAmong = (findings: readonly Finding[]): FieldFault[] =>
  findings
    .filter(({ level }) => level === 'error')
    .map(({ path, code, line, ...finding }) => ({
      path,
      code,
      ...withRemedy(finding),
      ...(line === undefined ? {} : { line }),
    }));

/** Of a plan with other faults, too: a database that cannot be asked now is no reason to keep those back. */
export const judgeOf =
  (deps: IntakeDeps, scope: Scope): Judge =>
  async (plan) => {
    try {
      return faultsAmong((await inspectPlan(deps, scope, { plan }, undefined)).findings);
    } catch (error) {
      if (error instanceof DomainError) return error.details.errors ?? [];
      throw error;
    }
  };
