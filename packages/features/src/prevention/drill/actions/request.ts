import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { isInSet } from '@perennial/domain/prevention/probe/check-set';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { runsOnWindows } from '@perennial/store/delivery/agent/platform';
import type { UseCaseDeps } from '../../../deps.ts';
import type { PolicySettings } from '../../backup-policy/model.ts';
import { clockSkewMs } from '../../backup-policy/rules/evidence.ts';
import { coverageOfSite } from '../../product/queries/site-coverage.ts';
import { planAt } from '../queries/plan.ts';
import type { Drill, DrillPlan } from '../records.ts';
import { drillChecks } from '../rules/checks.ts';
import type { ManualDrill } from '../rules/manual.ts';
import type { Target, Targets } from '../rules.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** The stricter of the contract and the site's policy counts. */
export const targetsOf = async (
  { store, now }: Deps,
  scope: Scope,
  { id, customer }: Pick<Site, 'id' | 'customer'>,
  policy: PolicySettings,
): Promise<Targets> => {
  const contract = await store.contracts.inForce(scope, customer, now(), id);
  const target = (name: keyof Targets): Target => {
    const [agreed, own] = [contract?.recovery?.[name], msOf(policy[name])];
    return agreed !== undefined && msOf(agreed) <= own
      ? { ms: msOf(agreed), source: 'contract' }
      : { ms: own, source: 'policy' };
  };
  return { rpo: target('rpo'), rto: target('rto') };
};

const openDrill = async (
  deps: Deps,
  scope: Scope,
  { id, customer, name }: Site,
  metering: Metering,
  planFor: (settings: PolicySettings) => Promise<DrillPlan>,
): Promise<Drill> => {
  const { store, now } = deps;
  const policy = await store.backupPolicies.get(scope, id);
  if (!policy) throw invalidField('/site', 'noPolicy', msg('recovery.noPolicy', { site: id }));
  if (!(await store.contracts.inForce(scope, customer, now(), id)))
    throw invalidField('/site', 'noContract', msg('contract.noneInForce', { customer }));
  return store.drillRuns.open(scope, {
    ...metering,
    customer,
    site: id,
    siteName: name,
    plan: await planFor(policy.settings),
    steps: [],
    state: 'awaitingApproval',
    openedAt: now(),
    openedBy: scope.actor.id,
    targets: await targetsOf(deps, scope, { id, customer }, policy.settings),
  });
};

/** Returns the site's open drill if it has one. @throws DomainError `request.invalid`, EntitlementsRefused */
export const requestDrill = (deps: Deps, scope: Scope, site: Site, metering: Metering): Promise<Drill> =>
  openDrill(deps, scope, site, metering, async (settings) => {
    const { store } = deps;
    if (await runsOnWindows(store, scope, site.checkAgent))
      throw invalidField('/site', 'windows', msg('drill.windows', { site: site.id }));
    const found = await planAt(store, scope, site, settings, await coverageOfSite(store, scope, site.id));
    if ('missing' in found) throw invalidField('/site', found.missing, found.text);
    const signed = await store.checkSets.signed(scope.tenant, site.id);
    if (!signed || !drillChecks(found.plan).every((check) => isInSet(signed.content, check)))
      throw invalidField('/site', 'notSigned', msg('drill.notSigned', { site: site.id }));
    return found.plan;
  });

/** It counts once the customer's owner has confirmed it. @throws DomainError `request.invalid`, EntitlementsRefused */
export const recordManualDrill = async (
  deps: Deps,
  scope: Scope,
  site: Site,
  metering: Metering,
  manual: ManualDrill,
): Promise<Drill> => {
  if (manual.endedAt > deps.now() + clockSkewMs)
    throw invalidField('/endedAt', 'future', msg('drill.future'));
  const plan = { manual, timeZone: site.timeZone };
  const drill = await openDrill(deps, scope, site, metering, async () => plan);
  if (canonicalText(drill.plan) !== canonicalText(plan))
    throw invalidField('/site', 'drillOpen', msg('drill.anotherOpen', { no: drill.no, site: site.id }));
  return drill;
};
