import type { PolicySettings } from '@perennial/domain/backup-policy/schema';
import { msOf } from '@perennial/domain/contract/duration/parse';
import { drillChecks, planOf } from '@perennial/domain/drill/checks';
import type { Drill } from '@perennial/domain/drill/record';
import type { Target, Targets } from '@perennial/domain/drill/rules';
import type { Metering } from '@perennial/domain/entitlement/rules';
import { invalidField } from '@perennial/domain/errors';
import { isInSet } from '@perennial/domain/probe/check-set';
import type { Site } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../deps.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** The stricter of the contract and the site's policy counts. */
export const targetsOf = async (
  { store, now }: Deps,
  scope: Scope,
  customer: string,
  policy: PolicySettings,
): Promise<Targets> => {
  const contract = await store.contracts.inForce(scope, customer, now());
  const target = (name: keyof Targets): Target => {
    const [agreed, own] = [contract?.recovery?.[name], msOf(policy[name])];
    return agreed !== undefined && msOf(agreed) <= own
      ? { ms: msOf(agreed), source: 'contract' }
      : { ms: own, source: 'policy' };
  };
  return { rpo: target('rpo'), rto: target('rto') };
};

/** Returns the site's open drill if it has one. @throws DomainError `request.invalid`, EntitlementsRefused */
export const requestDrill = async (
  deps: Deps,
  scope: Scope,
  site: Site,
  metering: Metering,
): Promise<Drill> => {
  const { store, now } = deps;
  const { id, customer } = site;
  const policy = await store.backupPolicies.get(scope, id);
  if (!policy) throw invalidField('/site', 'noPolicy', msg('recovery.noPolicy', { site: id }));
  const plan = planOf(policy.settings, site);
  if (!plan) throw invalidField('/site', 'noSettings', msg('drill.noSettings', { site: id }));
  if (!(await store.contracts.inForce(scope, customer, now())))
    throw invalidField('/site', 'noContract', msg('contract.noneInForce', { customer }));
  const signed = await store.checkSets.signed(scope.tenant, id);
  if (!signed || !drillChecks(plan).every((check) => isInSet(signed.content, check)))
    throw invalidField('/site', 'notSigned', msg('drill.notSigned', { site: id }));
  return store.protection.openDrill(scope, {
    ...metering,
    ...{ customer, site: id, siteName: site.name, plan, steps: [], state: 'awaitingApproval' },
    ...{ openedAt: now(), openedBy: scope.actor.id },
    targets: await targetsOf(deps, scope, customer, policy.settings),
  });
};
