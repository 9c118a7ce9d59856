import type { InboundMessage } from '@perennial/domain/inbound/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { InboundResult } from '@perennial/store/inbound/port';
import type { Store } from '@perennial/store/ports';
import { vendorScope } from './deps.ts';

/** Pages about an emergency that did not become a P1, as far as the rate limit allows. Returns whether it did. */
export const pageEmergency = async (
  store: Store,
  message: InboundMessage,
  { outcome, ticket: no }: InboundResult,
): Promise<boolean> => {
  const { tenant, id, emergency, adoption, intent, subject, text } = message;
  const isStated = intent?.kind === 'open' && intent.urgency !== undefined && outcome === 'opened';
  if (!emergency || adoption || isStated || !['opened', 'appended', 'triage'].includes(outcome)) return false;
  const ticket =
    outcome !== 'triage' && no ? (await store.tickets.get(vendorScope(message), no))?.record : undefined;
  if (ticket?.level === 'P1' || !(await store.inbound.claimPage(message))) return false;
  const about = ticket ? ({ kind: 'ticket', id: ticket.no } as const) : ({ kind: 'triage', id } as const);
  await store.pagings.start(tenant, {
    ...about,
    message: id,
    title: oneLine(outcome === 'appended' ? text : subject || text, 200),
  });
  return true;
};
