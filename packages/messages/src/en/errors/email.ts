export const email = {
  'email.host': 'Enter a host name without a scheme or port, such as imap.example.com.',
  'email.noHost': 'Choose a provider, or enter the IMAP server.',
  'email.noDirectory': 'Microsoft 365 needs the directory (tenant) ID of your app registration.',
  'email.downloadedLater': 'The mail was downloaded later, and is handled as a separate message.',
  'email.test.disabled': 'No test mail was sent, because the channel is turned off.',
  'email.test.notListening':
    'The login works, but the notification service has not finished reading this mailbox. Check that it is running, then test again.',
  'email.test.failed': 'The test mail could not be delivered through SMTP_URL: {detail}',
  'email.test.paused': 'The test mail is waiting, because sending is paused: {detail}',
  'email.test.queued': 'The test mail has not been sent yet. Check that the notification service is running.',
  'email.test.notBack':
    'Test mail {code} was sent to {address}, but has not come back yet. If it does not appear under All messages, check the spam folder and forwarding rules.',
  'email.noPassword': 'The mailbox has no password. Enter one, or set up OAuth2.',
  'email.oauthIncomplete': 'OAuth2 needs a client ID, and a client secret or a refresh token.',
  'email.tokenRefused': 'The OAuth2 server issued no token: {detail}',
  'email.loginRefused':
    'The mail server refused the login: {detail} (QQ Mail, NetEase and Gmail need an authorisation code or app password, not the usual password).',
  'email.unsafeLogin':
    'The mail server reports "Unsafe Login". Turn on IMAP in the NetEase mailbox settings, and use an authorisation code as the password.',
  'email.noFolder': 'The mailbox has no folder {folder}.',
  'email.connectionFailed': 'The connection to {server} failed: {detail}',
  'email.publicWithoutTls':
    '{server} is a public address, so its login must be encrypted. Use TLS or STARTTLS.',
  'email.noTls':
    'A connection to {server} without encryption is not allowed. Use TLS, or have the operator list it in {setting}.',
  'email.privateHost': '{server} is not a public address. Have the operator list it in {setting}.',
  'email.notRfc822': 'Send the raw mail with Content-Type message/rfc822, not {type}.',
  'email.empty': 'The request has no body. Send the raw mail.',
  'email.tooLarge':
    'The mail is larger than {megabytes} MB and was not accepted. Send large files separately.',
  'email.keyOnly': 'The API key of a channel can only submit mail with POST /v1/inbound/email.',
  'email.keyRole': 'The API key of a channel has the role agent, and no person.',
  'email.noGateway': 'The mail gateway {id} does not exist or is turned off.',
} as const;
