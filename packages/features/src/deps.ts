import type { AnyEnvelope } from '@perennial/domain/ticket/commands/rules';
import type { Logger } from '@perennial/service-kit/logger';
import type { Store } from './store.ts';

/** What use cases need, whether a route or an activity calls them. */
export type UseCaseDeps = {
  store: Store;
  /**
   * Sends a command to a ticket's workflow and resolves when the store holds its result. Throws DomainErrors.
   * `stored` is the ticket as the caller read it.
   */
  command: (
    workflowId: string,
    envelope: AnyEnvelope,
    stored: { tenant: string; seq: number; updatedAt?: number },
  ) => Promise<unknown>;
  now: () => number;
  logger: Logger;
};
