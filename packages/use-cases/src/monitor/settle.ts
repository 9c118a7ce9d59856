/** Judges the availability of periods that have ended, which proposes the credits that are due. */
import { periodBefore, periodRange } from '@perennial/domain/attainment/period';
import { periodOf } from '@perennial/domain/entitlement/period';
import { overrunOf } from '@perennial/domain/monitor/intervals';
import { contractSpan } from '@perennial/domain/monitor/target';
import { contractAvailability } from '@perennial/store/monitor/availability';
import type { UseCaseDeps } from '../deps.ts';
import { monitorScope } from './results.ts';

/** A period is judged again for this long, because an agent may deliver results late. */
const openMs = 45 * 86_400_000;

const settleTenant = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  tenant: string,
): Promise<void> => {
  const scope = monitorScope(tenant);
  for (const newest of await store.contracts.list(scope)) {
    if (!newest.availability) continue;
    const { timeZone, availability } = newest;
    const covered = contractSpan(newest);
    for (let name = periodOf(availability.per, now(), timeZone); ; name = periodBefore(name)) {
      const whole = periodRange(name, timeZone);
      const period = { from: Math.max(whole.from, covered.from), to: Math.min(whole.to, covered.to) };
      if (period.to < now() - openMs) break;
      if (period.to > now() || period.to <= period.from) continue;
      const contract = await store.contracts.versionAt(scope, newest.id, period.to - 1);
      if (contract?.availability?.per !== availability.per || !contract.credits) continue;
      for (const { site, ...figures } of await contractAvailability(store, scope, contract, period, now())) {
        const overrunMs = overrunOf(figures, contract.availability.target);
        await store.monitors.noteAvailability({ tenant, contract, site: site.id, period, overrunMs });
      }
    }
  }
};

export const settleAvailability = async (
  deps: Pick<UseCaseDeps, 'store' | 'now' | 'logger'>,
): Promise<void> => {
  for (const tenant of await deps.store.monitors.tenants())
    await settleTenant(deps, tenant).catch((err: unknown) =>
      deps.logger.warn({ err, tenant }, 'failed to judge availability; will retry'),
    );
};
