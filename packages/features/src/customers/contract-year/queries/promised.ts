import { overlapOf, periodsIn } from '@perennial/domain/contracts/contract/periods';
import { limitIn, perOfClause } from '@perennial/domain/contracts/entitlement/open-counter';
import type { Entitlement, ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import { dateAt } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import type { VersionInForce } from '@perennial/store/contracts/contract/history';

/**
 * The allowances of a year's periods, in counter units. Each period has the limit of the last version that was in force
 * in it. Versions that count the service in another unit are left out.
 */
export const promisedIn = (
  history: readonly VersionInForce[],
  service: ServiceKey,
  unit: Entitlement['unit'],
  year: DateRange,
): number => {
  const limits = new Map<string, number>();
  for (const [i, { since, contract }] of history.entries()) {
    const clause = contract.services?.[service];
    if (clause?.entitlement.unit !== unit) continue;
    const next = history[i + 1];
    const days = {
      from: i === 0 ? year.from : dateAt(contract.timeZone, since),
      to: next ? dateAt(contract.timeZone, next.since - 1) : year.to,
    };
    for (const period of periodsIn(contract, perOfClause(clause), overlapOf(days, year)))
      limits.set(period.name, limitIn(contract, clause, { ...period, ...overlapOf(period, year) }) ?? 0);
  }
  return [...limits.values()].reduce((sum, limit) => sum + limit, 0);
};
