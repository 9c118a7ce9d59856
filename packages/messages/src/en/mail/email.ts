export const email = {
  'subscription.offer': 'Choose which tickets are mailed to you:',
  'subscription.title': 'Ticket mail',
  'subscription.invalid':
    'This link is no longer valid. Use the one in a newer mail, or ask the service desk.',
  'subscription.own': 'Only tickets that I report or am copied on',
  'subscription.all': 'All tickets of {of}',
  'subscription.current': 'The current choice of {name}: {choice}.',
  'subscription.save': 'Save',
  'subscription.saved': 'Saved: {choice}.',
  'subscription.busy': 'Not saved, because the contacts were being edited. Please try again.',
  'subscription.reason': 'Chosen by the contact through the link in a mail',
  'subscription.always':
    'Change notices and reports are not affected. You may also get a ticket that would reach nobody else at your company, such as an alert.',
  'email.filesLeftOut': 'Not attached: {names}. They are in the original mail.',
  'email.stillInMailbox': 'This mail could not be fetched in full. It is still in the mailbox {address}.',
  'email.filesOnTicket': 'Too large for email: {names}. Download them from the ticket.',
  'email.unopened.damaged': '{name} could not be unpacked, and is attached as it arrived.',
  'email.unopened.nested': '{name} is nested too deeply, and is attached as it arrived.',
  'email.unopened.encrypted': '{name} is encrypted and cannot be read here. It is attached as it arrived.',
  'email.replyIs.public': 'If you reply to this mail alone, your reply is sent to the customer.',
  'email.replyIs.copied':
    'You may copy those who get public replies. If you copy only colleagues, or any outsider, it becomes an internal note.',
  'email.replyIs.held':
    'You have no role that may write on tickets, so a reply waits in the triage inbox. The customer does not see it.',
  'email.replyIs.internal': 'If you reply to this mail, your reply becomes an internal note.',
} as const;
