import type { InboundDraft, InboundMessage } from '@perennial/domain/inbound/rules';

export interface InboundRepository {
  /**
   * Stores the new ones of the messages, and the channel's cursor, in one transaction. Acknowledge them to the sender
   * afterwards. Returns them all in order, a repeat as it was first stored. Intake processes them within a poll interval.
   */
  accept(
    tenant: string,
    drafts: readonly InboundDraft[],
    cursor?: { source: string; value: string },
  ): Promise<InboundMessage[]>;
}
