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
    'These messages are past their due time. If one becomes a ticket, its SLA counts from when it arrived.',
  'inbound.shortened': '[Part of this text is left out. It is complete in the original message.]',
  'inbound.ccLeftOut':
    '{count} of the addresses that this mail copied were not added to the CC, which holds {max}. The original mail lists them.',
  'inbound.withheld':
    'The mail also had this text in its quote. The customer does not see it on the ticket:\n\n{text}',
  'inbound.pressed.reaction': '{name} reacted to a mail: {sign}',
  'inbound.pressed.recall':
    '{name} asked to recall the mail “{subject}”. Ask whether the request still stands.',
  'inbound.pressed.meetingReply': '{name} answered a meeting invitation: {subject}',
  'inbound.similar': 'This mail may belong to {numbers}. If so, merge the tickets.',
  'inbound.forwardedBy': 'Forwarded by {name}.\n{remark}',
  'inbound.staffMail': 'Mail from {name}:\n{text}',
  'inbound.reviewSubject': 'Possible outage: {title}',
  'inbound.reviewText':
    'A message may report an outage. Check it in the triage inbox within {minutes} minutes. After that, the person on call is paged.',
  'outageLink.offer': 'If the whole system is down, confirm that here and we will treat it as an emergency:',
  'outageLink.title': 'Confirm an outage',
  'outageLink.intro': 'Confirming makes ticket {no} a P1 and alerts the service desk, at any hour.',
  'outageLink.statement': 'The system at {site} is down now, and work has stopped.',
  'outageLink.submit': 'The system is down',
  'outageLink.message': 'The system is down. (Confirmed through the link in the acknowledgement.)',
  'outageLink.raised': 'Ticket {no} is a P1. The service desk has been alerted.',
  'outageLink.waiting':
    'We have your confirmation for {no}, and a person will check it. Please also call the service desk.',
  'outageLink.expired':
    'This link has been used, or ticket {no} is no longer in progress. If the system is down, send a new mail or call the service desk.',
  'outageLink.invalid':
    'This link is not valid. Copy the whole link from the mail, or call the service desk.',
} as const;
