import type { TicketActivities } from '@perennial/definitions/ticket/activities';
import { maxSpreadMs } from '@perennial/domain/ticket/scheduling/rules';
import type { TicketRepository } from '@perennial/store/ticket/repository';

export type WakeUpDeps = { tickets: Pick<TicketRepository, 'rankAtDeadline'> };

/** Four wake-ups a second leave a two-core server room for commands. */
const spacingMs = 250;

export const wakeUpDelay =
  ({ tickets }: WakeUpDeps): TicketActivities['wakeUpDelay'] =>
  async (deadline) =>
    ((await tickets.rankAtDeadline(deadline)) * spacingMs) % maxSpreadMs;
