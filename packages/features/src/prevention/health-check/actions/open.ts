import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import { registeredName } from '@perennial/store/customers/register/name';
import type { UseCaseDeps } from '../../../deps.ts';
import { sitesOf } from '../../capacity/actions/collect.ts';
import { defaultPlan } from '../rules/checklist.ts';
import type { HealthCheck } from '../rules.ts';

const periodDays = { week: 7, month: 30, quarter: 91 };

/** A service request that ordered the check draws in its place. */
export const drawOf = ({ tenant, no, customer, contract, openedAt, serviceRequest }: HealthCheck): Draw => ({
  tenant,
  no,
  customer,
  openedAt,
  underContract: contract,
  metered: true,
  serviceRequest,
  work: { service: 'operations', kind: 'inspection' },
});

type Order = Pick<Metering, 'serviceRequest'> &
  Pick<HealthCheck, 'reviewer'> & { key: string; sites?: string[] | undefined };

/** Its job starts by itself. A person's request is refused if the contract has nothing left; a scheduled check never is. */
export const openHealthCheck = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { id: contract, customer, timeZone }: Contract,
  { key, sites: asked, serviceRequest, reviewer }: Order,
): Promise<HealthCheck> => {
  const [known] = (await store.healthChecks.list(scope, { contract, key })).items;
  if (known) return known;
  const cover = await store.contracts.siteCover(scope, { id: contract, customer });
  const all = (await sitesOf(store, scope, customer))
    .map(({ id }) => id)
    .filter((id) => cover.has(id, now()));
  const unknown = asked?.find((site) => !all.includes(site));
  if (unknown !== undefined) throw invalidField('/sites', 'unknown', msg('site.notFound', { site: unknown }));
  if (all.length === 0) throw invalidField('/contract', 'noSites', msg('healthCheck.noSites', { customer }));
  const sites = all.filter((site) => asked?.includes(site) ?? true);
  const { every, checklist } = (await store.healthCheckPlans.get(scope, contract)) ?? defaultPlan;
  const customerName = await registeredName(store, scope, 'customers', customer);
  const openedAt = now();
  return store.healthChecks.create(
    scope,
    {
      contract,
      customer,
      customerName,
      timeZone,
      key,
      sites,
      checklist,
      openedAt,
      serviceRequest,
      reviewer,
      ...(sites.length < all.length && { partial: true }),
      state: 'running',
      from: openedAt - periodDays[every] * dayMs,
      results: [],
      actions: [],
    },
    'opened',
    async (session, check) => {
      if (scope.actor.kind !== 'system') await store.draws.reserve(session, scope, drawOf(check));
    },
  );
};
