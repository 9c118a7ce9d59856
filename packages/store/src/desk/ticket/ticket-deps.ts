import type { CalendarRepository } from '../../contracts/calendar/repository.ts';
import type { Notice } from '../../platform/notice/port.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import type { KnownContracts } from './known-contracts.ts';

/** Lookups needed to open and flush tickets. */
export type TicketDeps = {
  calendars: Pick<CalendarRepository, 'lookup'>;
  contractOf: KnownContracts;
  /** Returns undefined if it fails, so that no ticket is refused for its mail. Then, or without it, jobs write them. */
  deliveriesOf?: ((notices: Notice[]) => Promise<Delivery[] | undefined>) | undefined;
};
