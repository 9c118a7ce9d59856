import { planRequestOf, resumed } from '@perennial/domain/contracts/sla/clock/rules';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { UseCaseDeps } from '../../../deps.ts';

/** The given SLA clocks, except those for which the target has an earlier due time. */
export const earlierClocks = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  running: readonly Clock[],
  target: TicketRecord,
): Promise<Clock[]> => {
  const calendars = await store.calendars.lookup(
    target.tenant,
    [...running, ...target.clocks].map(({ hours }) => hours),
  );
  const at = now();
  const due = (clock: Clock): number =>
    planClock(planRequestOf(resumed(clock, at), at), calendars).dueAt ?? Infinity;
  return running.filter((clock) => {
    const own = target.clocks.find(
      ({ name, kind, state }) => name === clock.name && kind === 'sla' && state !== 'cancelled',
    );
    return !own || due(clock) < due(own);
  });
};
