import { type Call, remoteNumber } from '@perennial/domain/desk/call/rules';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';

/** A call as an inbound message. A caller's number suggests who it is and proves nothing. */
export const draftOf = (call: Call, purpose: 'missed' | 'logged'): InboundDraft => ({
  channel: 'phone',
  source: call.source,
  externalId: `${call.id}/${purpose}`,
  receivedAt: call.startedAt,
  from: { address: remoteNumber(call), verified: false },
  text: '',
  attachments: [],
  ...(purpose === 'missed' && { intent: { kind: 'triage', reason: 'missedCall' } }),
});
