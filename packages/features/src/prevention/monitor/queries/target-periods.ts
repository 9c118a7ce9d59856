import { periodsIn } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { inForceAt, type VersionInForce } from '@perennial/store/contracts/contract/history';

export type TargetPeriod = { contract: Contract; target: number; period: Span };

/**
 * The periods of a contract's availability target that have ended by `now`. Each is judged by the version that was in
 * force when it began, so an amendment does not excuse an earlier outage.
 */
export const targetPeriods = (history: readonly VersionInForce[], now: number): TargetPeriod[] => {
  const found: TargetPeriod[] = [];
  for (const [i, { since, contract: version }] of history.entries()) {
    const contract = { ...version, to: (inForceAt(history, now) ?? version).to };
    const { availability, timeZone } = contract;
    if (!availability) continue;
    const until = Math.min(history[i + 1]?.since ?? now, now);
    const days = { from: dateAt(timeZone, since), to: dateAt(timeZone, until) };
    for (const { startsAt, endsAt: to } of periodsIn(contract, availability.per, days)) {
      const from = Math.max(startsAt, since, found.at(-1)?.period.to ?? since);
      if (from < Math.min(to, until))
        found.push({ contract, target: availability.target, period: { from, to } });
    }
  }
  return found.filter(({ period }) => period.to <= now);
};
