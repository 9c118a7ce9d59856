import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Logger } from '@perennial/service-kit/logger';
import type { Store } from './store.ts';

/** The ticket as the caller read it. `isNewCommand`: the command's id was never used, so it needs no look-up. */
export type StoredTicket = { tenant: string; seq: number; updatedAt?: number; isNewCommand?: boolean };

/** What use cases need, whether a route or an activity calls them. */
export type UseCaseDeps = {
  store: Store;
  /** Sends a command to a ticket's workflow and resolves when the store holds its result. Throws DomainErrors. */
  command: (
    workflowId: string,
    envelope: AnyEnvelope,
    stored: StoredTicket,
  ) => Promise<{ seq?: number; record?: TicketRecord } | undefined>;
  now: () => number;
  logger: Logger;
};
