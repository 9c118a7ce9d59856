import type { TicketActivities } from '@perennial/definitions/desk/ticket/activities';
import { maxSpreadMs } from '@perennial/domain/desk/ticket/scheduling/rules';
import type { TicketRepository } from '@perennial/store/desk/ticket/repository';

export type WakeUpDeps = { tickets: Pick<TicketRepository, 'rankAtDeadline'> };

/** Four wake-ups a second leave a two-core server room for commands. */
const spacingMs = 250;

export const wakeUpDelay =
  ({ tickets }: WakeUpDeps): TicketActivities['wakeUpDelay'] =>
  async (deadline) =>
    ((await tickets.rankAtDeadline(deadline)) * spacingMs) % maxSpreadMs;
