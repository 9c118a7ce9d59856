export const confirmation = {
  'howItWorks': 'We will mail you a code to check that it is you. You need no account.',
  'agree': 'Agree and get a code',
  'resend': 'Send a new code',
  'disagree': 'I do not agree',
  'reason': 'What should change?',
  'object': 'Object and get a code',
  'yourObjection': 'Your objection: {reason}',
  'codeSent':
    'A code is on its way to {address}. It is valid for {minutes} minutes. You can ask for a new one after a minute.',
  'code': 'Code',
  'submit.approve': 'Confirm',
  'submit.reject': 'Send the objection',
  'wrongCode': 'That code is wrong. Use the six digits in the newest mail.',
  'oldCode': 'That code has expired, or was tried too often. Ask for a new one.',
  'reasonNeeded': 'Give your reason, in at most {max, number} characters.',
  'tooSoon':
    'Too many mails were requested. Try again in {minutes, plural, one {a minute} other {# minutes}}.',
  'changed': 'This request has just changed. Open the link again.',
  'unavailable': 'The service is unavailable. Try again in a moment.',
  'confirmed': '{name} confirmed this with a mailed code at {time}. Thank you.',
  'signed': '{name} signed this at {time}.',
  'objected': '{name} objected at {time}: {reason}',
  'received': 'We have received your answer. Thank you.',
  'closed':
    'This request was withdrawn or has expired. If a later mail replaces it, use that link. Otherwise, contact us if you still want to go ahead.',
  'notNeeded': 'This request needs nothing from you.',
  'outdated':
    'The figures have changed since this was sent, so it cannot be confirmed. Please ask us for a new one.',
  'vendorAddress':
    'This address belongs to the vendor, so it cannot agree for the customer. Enter the owner’s own address.',
  'needsSignature':
    'This needs your electronic signature. You set that up once, with a password and an authenticator app on your phone.',
  'invite': 'Mail me the set-up link',
  'inviteAgain': 'Send it again',
  'invite.reason': 'First signature: {no}',
  'invited': 'The set-up link was sent to {address}. Continue from that mail.',
  'addressTaken':
    'Another account uses this address. Please give us another one; an alias of the same mailbox works.',
  'toSigning': 'Sign in to sign',
  'notice.title': 'About your electronic signature',
  'notice':
    'We use this platform to handle your company’s tickets, contracts and system changes. Upgrades, data migrations and other work on your production system need your signature first.\nYour electronic signature binds you as a handwritten one does. It records your name, the time, your decision and the text that you saw.\nRead the summary before you sign. You can always reject a request, and silence is never consent.\nKeep your password and authenticator to yourself; our staff never ask for them. Tell us at once if either is lost.',
  'notice.accept': 'I understand and agree',
  'notice.acknowledged': 'Acknowledged the notice on electronic signatures',
  'mail.subject': '{vendorName} confirmation code',
  'mail.text':
    'Hello {name},\n\nYour code is {code}. Use it to {verdict, select, approve {agree} other {object}} to: {title}\n\nIt works once, within {minutes} minutes. Give it to nobody, not even to our staff. Enter it here:\n{page}\n\nIf you did not ask for it, ignore this mail.',
  'method': 'Confirmed by mailed code',
  'withCode': 'Confirm with a mailed code',
  'forStaff': 'The customer’s owner confirms this from their mail, with a code. They need no account.',
} as const;
