export const email = {
  'email.filesLeftOut': 'Not attached: {names}. They are in the original mail.',
  'email.stillInMailbox': 'This mail could not be fetched in full. It is still in the mailbox {address}.',
  'email.filesOnTicket': 'Too large for email: {names}. Download them from the ticket.',
} as const;
