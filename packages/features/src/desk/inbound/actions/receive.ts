import type { InboundDraft, InboundMessage } from '@perennial/domain/desk/inbound/rules';
import type { InboundDeps } from './deps.ts';
import { processInbound } from './process.ts';

/**
 * Stores a message and processes it at once. A repeat returns the first outcome.
 * @throws if the store or Temporal is unavailable. A message that was stored is processed later in any case.
 */
export const receiveInbound = async (
  deps: InboundDeps,
  tenant: string,
  draft: InboundDraft,
): Promise<InboundMessage> => {
  const message = await deps.store.inbound.acceptLeased(tenant, draft);
  return message.outcome ? message : processInbound(deps, message);
};
