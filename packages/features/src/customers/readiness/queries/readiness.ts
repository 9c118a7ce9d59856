import type { Site } from '@perennial/domain/customers/register/schema';
import { policies } from '@perennial/domain/platform/approval/policies';
import { roles, type Scope } from '@perennial/domain/scope/rules';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';
import { mappingsOf } from '../../../prevention/bi/actions/query.ts';
import { productsOf } from '../../../prevention/product/queries/of-site.ts';
import { type Gap, needs, type Service, services, termsOf } from '../rules.ts';
import { siteGaps } from './site-gaps.ts';

const sitesAtOnce = 4;
const siteless: readonly Service[] = ['training', 'assessment', 'reports'];

/** Covers the services that the contract in force includes, at one of the customer's sites or at all of them. */
export const readinessOf = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  customer: string,
  site?: Site,
): Promise<{ contract?: string; services: Service[]; gaps: Gap[] }> => {
  const [contract, check, sites, stagingSites, products, mappings, releases] = await Promise.all([
    store.contracts.inForce(scope, customer, now(), site?.id),
    store.approvals.signerCheck(scope.tenant, customer),
    site
      ? [site]
      : everyItem<Site>((page) => store.registers.list(scope, 'sites', { ...page, where: { customer } })),
    everyItem<Site>((page) => store.registers.list(scope, 'sites', { ...page, where: { staging: true } })),
    productsOf(store, scope),
    mappingsOf(store, scope),
    store.releases.list(scope, { state: 'released' }),
  ]);
  const covered = services
    .filter((service) => contract?.services?.[termsOf[service].key].included ?? true)
    .filter((service) => !site?.staging || service === 'upgrade');
  const lacksHealthPlan = contract !== undefined && !(await store.healthCheckPlans.get(scope, contract.id));
  const facts = { store, scope, now: now(), products, mappings, releases, stagingSites, lacksHealthPlan };
  const seats = covered.flatMap((service) =>
    termsOf[service].policies.flatMap((id) =>
      check(policies[id]).unfillable.map(({ role }) => ({ service, role })),
    ),
  );
  const hasSite = site !== undefined || sites.some(({ staging }) => !staging);
  const gaps: Gap[] = [
    { need: 'contract', services: contract ? [] : covered },
    { need: 'site', services: hasSite ? [] : covered.filter((service) => !siteless.includes(service)) },
    ...roles.map(
      (role): Gap => ({
        need: 'signer',
        role,
        services: seats.filter((seat) => seat.role === role).map(({ service }) => service),
      }),
    ),
    ...(await inParallel(sites, sitesAtOnce, (one) => siteGaps(facts, one))).flat(),
  ];
  return {
    contract: contract?.id,
    services: covered,
    gaps: gaps
      .map((gap) => ({ ...gap, services: covered.filter((service) => gap.services.includes(service)) }))
      .filter((gap) => gap.services.length > 0)
      .sort((a, b) => needs.indexOf(a.need) - needs.indexOf(b.need)),
  };
};
