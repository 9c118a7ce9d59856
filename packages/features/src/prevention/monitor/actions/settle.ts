/** Judges the availability of periods that have ended, which proposes the credits that are due. */

import { historyOf } from '@perennial/store/contracts/contract/history';
import type { UseCaseDeps } from '../../../deps.ts';
import { contractAvailability } from '../queries/availability.ts';
import { targetPeriods } from '../queries/target-periods.ts';
import { availabilityOf, overrunOf, without } from '../rules/intervals.ts';
import { monitorScope } from './results.ts';

/** A period is judged again for this long, because an agent may deliver results late. */
const openMs = 45 * 86_400_000;

const settleTenant = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  tenant: string,
): Promise<void> => {
  const scope = monitorScope(tenant);
  for (const newest of await store.contracts.list(scope)) {
    if (!newest.availability && newest.version === 1) continue;
    const periods = targetPeriods(await historyOf(store.contracts, scope, newest.id), now());
    for (const { contract, target, period } of periods) {
      if (period.to < now() - openMs || !contract.credits) continue;
      for (const { site, intervals } of (await contractAvailability(store, scope, contract, period, now()))
        .sites) {
        const judged = { tenant, contract, site: site.id, period };
        const figures = availabilityOf(without(intervals, await store.monitors.settledSpans(judged)));
        const hasBands = contract.credits.clauses.some(({ bands }) => bands);
        await store.monitors.noteAvailability({
          ...judged,
          overrunMs: overrunOf(figures, target),
          availabilityPct: hasBands ? figures.percent : undefined,
        });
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
