import { judgeReply } from '@perennial/domain/inbound/urgency/judge';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { InboundDeps } from './deps.ts';
import { receiveInbound } from './receive.ts';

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
  await receiveInbound(deps, tenant, {
    channel: 'portal',
    externalId: `${no}/${id ?? 'opened'}`,
    receivedAt,
    from: {
      address: actor.id,
      ...(actor.name && { name: actor.name }),
      verified: true,
      identity: { customer },
    },
    text,
    attachments: [],
    intent: { kind: 'review', ticket: no },
  });
};
