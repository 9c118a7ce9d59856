import type { InboundChannel, InboundMessage, InboundOutcome } from '@perennial/domain/desk/inbound/rules';

export type InboundResult = Pick<InboundMessage, 'sender' | 'ticket' | 'triage' | 'emergency' | 'pagedAt'> & {
  outcome: InboundOutcome;
};

export type MailHead = Pick<InboundMessage, 'externalId' | 'subject' | 'from' | 'sender' | 'cc' | 'triage'>;

export type InboundFilter = {
  outcome?: InboundOutcome | undefined;
  ticket?: string | undefined;
  channel?: InboundChannel | undefined;
  limit: number;
  cursor?: string | undefined;
};
