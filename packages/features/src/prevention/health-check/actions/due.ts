/** Opens the check that a plan's Schedule asks for, and escalates the missed ones. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { prevailing } from '@perennial/domain/contracts/contract/sites';
import type { Job } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { healthCheckMessages } from '../messages.ts';
import { lastDue } from '../rules/due.ts';
import type { HealthCheckPlan } from '../rules.ts';
import { openHealthCheck } from './open.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'>;

const scopeOf = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'health-check' });

const contractAt = async (
  { store }: Deps,
  { tenant, id, customer }: HealthCheckPlan,
  at: number,
): Promise<Contract | undefined> =>
  prevailing(await store.contracts.allInForce(scopeOf(tenant), customer, at), id);

export const openDueHealthCheck = async (deps: Deps, { tenant, id }: Job): Promise<void> => {
  const plan = await deps.store.healthCheckPlans.get(scopeOf(tenant), id);
  const contract = plan?.enabled && (await contractAt(deps, plan, deps.now()));
  if (!plan || !contract) return;
  // Temporal's clock may be slightly ahead of this one.
  await openHealthCheck(deps, scopeOf(tenant), contract, {
    key: `due/${lastDue(plan, deps.now() + 600_000)}`,
  });
};

const escalateIfMissed = async (deps: Deps, plan: HealthCheckPlan): Promise<void> => {
  const { store, now } = deps;
  const { tenant, customer, id: contract, graceDays, timeZone } = plan;
  const scope = scopeOf(tenant);
  const due = lastDue(plan, now() - graceDays * dayMs);
  if (due < plan.since || plan.missed.includes(due) || !(await contractAt(deps, plan, due))) return;
  const checks = (await store.healthChecks.list(scope, { contract, limit: 50 })).items.filter(
    ({ key, openedAt, partial }) => !partial && (key === `due/${due}` || openedAt >= due),
  );
  if (checks.some(({ state }) => state === 'sent')) return;
  const words = { contract, date: dateAt(timeZone, due), days: graceDays, no: checks[0]?.no ?? '' };
  const deliveries = notify({
    id: `health-check-missed/${tenant}/${contract}/${due}`,
    tenant,
    customer,
    about: contract,
    event: 'reminder',
    now: now(),
    to: await staffOrLeads(store, scope, []),
    text: ({ locale }) => {
      const t = healthCheckMessages(locale);
      return {
        subject: t('missed.subject', words),
        text: t(checks[0] ? 'missed.unsigned' : 'missed.notRun', words),
      };
    },
  });
  await store.healthCheckPlans.update(scope, contract, (old) =>
    old.missed.includes(due)
      ? undefined
      : { record: { ...old, missed: [...old.missed, due] }, action: 'escalated', deliveries },
  );
};

/** One plan's failure does not block the others. */
export const escalateMissedChecks = async (deps: Deps): Promise<void> => {
  for (const plan of await deps.store.healthCheckPlans.allOpen())
    await escalateIfMissed(deps, plan).catch((err: unknown) =>
      deps.logger.warn({ err, contract: plan.id }, 'failed to look for a missed health check; will retry'),
    );
};
