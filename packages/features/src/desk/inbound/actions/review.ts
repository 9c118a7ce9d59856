import { judgeReply } from '@perennial/domain/desk/inbound/urgency/judge';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { InboundDeps } from './deps.ts';
import { processInbound } from './process.ts';

/**
 * Treats words that reached their ticket directly, by the portal, a personal link or the API, like those of a mail: a
 * reported outage pages, and a possible one waits for review. `id` makes a repeat count once; the opening words have none.
 */
export const reviewWords = async (
  deps: InboundDeps,
  { actor }: Scope,
  ticket: TicketRecord,
  { id, text, receivedAt }: { id: string | undefined; text: string; receivedAt: number },
): Promise<void> => {
  const { tenant, no, customer } = ticket;
  if (judgeReply(text, id === undefined ? undefined : ticket) === 'none') return;
  const message = await deps.store.inbound.acceptLeased(tenant, {
    channel: 'portal',
    externalId: `${no}/${id ?? 'opened'}`,
    receivedAt,
    from: {
      address: actor.id,
      // An API key has no name.
      name: actor.name ?? ticket.requester.name,
      verified: true,
      identity: { customer },
    },
    text,
    attachments: [],
    intent: { kind: 'review', ticket: no },
  });
  if (message.outcome) return;
  // The words are on their ticket already, and the message stays queued.
  await processInbound(deps, message).catch((err: unknown) =>
    deps.logger.warn({ err, ticket: no }, 'failed to review a possible outage; will retry'),
  );
};
