export const inbound = {
  'inbound.notFound': 'Message {id} does not exist.',
  'inbound.handled': 'This message has already been handled.',
  'inbound.handledAs': 'This message has already been handled, on ticket {no}.',
  'inbound.refused': 'The message stays in the triage inbox: {detail}',
  'inbound.noSite': 'Customer {customer} has no site. Add one first.',
  'customer.mailDomainFormat': 'Enter the part after the @, such as acme.example',
  'customer.publicMailDomain':
    'Anybody can get an address at a public mail provider, so its domain cannot be listed',
  'inbound.targetRequired': 'Give either a customer, to open a ticket, or a ticket to add the message to.',
  'inbound.ticketEnded': 'Ticket {no} is closed. Reopen it, or open a new ticket.',
  'inbound.unknownCustomer': 'Customer {customer} does not exist.',
  'inbound.unknownPerson': '{person} is not an active user of customer {customer}.',
  'inbound.senderNotFound': 'Linked sender {id} does not exist.',
  'inbound.senderRemoved': 'Messages from this sender will wait in the triage inbox again',

  'call.notFound': 'Call {id} does not exist.',
  'call.badToken': 'The token in the URL is wrong, or the phone channel is switched off.',
  'call.badForm': 'The form data could not be read.',
  'call.tokenFormat': 'Use 24 to 128 letters, digits, hyphens or underscores.',
  'call.missedAgain': 'This number already has a call-back task',
  'call.wasAnswered': 'The call was answered',

  'channel.notFound': 'Channel {id} does not exist.',
  'channel.exists': 'Channel {id} already exists',
  'channel.removed': 'Channel {id} will stop receiving and sending messages',
  'channel.kindFixed': 'Channel {id} is of kind {kind}, which cannot be changed. Create another channel.',
  'channel.tooMany': 'A vendor can have at most {max} channels.',
  'inbound.domainRefused':
    '{domain} cannot be listed: it is a public mail provider, or the customer has 20 domains already.',
  'inbound.notInReview':
    'This message is not waiting for an outage check. Change the level on its ticket instead.',
  'inbound.reopenFirst': 'Ticket {no} has ended and cannot be reopened. Open a new ticket for the outage.',
} as const;
