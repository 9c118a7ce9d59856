export const inbound = {
  'inbound.noSubject': '(no subject)',
  'inbound.filesOnly': 'See the attachment.',
  'inbound.followUp': 'Follow-up to {no}, which was closed.',
  'inbound.moreFiles':
    '{count, plural, one {# more attachment is} other {# more attachments are}} in the original message.',
  'inbound.outage': 'The customer reported that the system is down.',
  'inbound.waiting': 'Thank you. A colleague will read your message and answer here.',
  'inbound.statusSubject': 'Status of your tickets',
  'inbound.statusNone': 'You have no open tickets.',
  'inbound.statusUnknown': 'We could not find ticket {no} among your tickets.',
  'inbound.statusLine': '{no} {title} ({level}): {state}',
  'inbound.statusDue': '{line}. {clock} is due by {due}.',
  'inbound.floodSubject': 'Too many messages from {address}',
  'inbound.floodText':
    '{address} has sent more messages than the limit allows. Further ones wait in the triage inbox, where an agent can adopt or dismiss them.',
  'inbound.overdueSubject':
    '{count, plural, one {# message is} other {# messages are}} overdue in the triage inbox',
  'inbound.overdueText':
    'These messages have waited for more than {minutes} minutes. If one becomes a ticket, its SLA counts from when it arrived.',
} as const;
