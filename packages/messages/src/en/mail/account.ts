export const account = {
  'invitation.subject': 'You are invited to {portal}',
  'invitation.text':
    'Hello {name},\n\nYou have been invited to {portal}. Use this link to set your password. It works once and expires at {until}:\n{url}\n\nDo not forward this link. You will be asked to set up an authenticator app when you first sign in.',
  'reset.subject': 'Reset your password for {portal}',
  'reset.text':
    'Hello {name},\n\nAn administrator has requested a password reset for your account on {portal}. Use this link to set a new password. It works once and expires at {until}:\n{url}\n\nIf you did not expect this, contact your security administrator.',
  'recovery.subject': 'Choose a new password for {portal}',
  'recovery.text':
    'Hello {name},\n\nUse this link to choose a new password for {portal}. You will need your authenticator app or a passkey. The link works once and expires at {until}:\n{url}\n\nIf you did not ask for this, ignore this email. Your password has not changed.',
  'recoveryRefused.subject': 'Contact us to reset your password',
  'recoveryRefused.text':
    'Hello {name},\n\nYour account has no authenticator app or passkey, so we must confirm your identity before resetting its password. Please contact our service desk.\n\nIf you did not ask for this, ignore this email. Your password has not changed.',
  'account.portal': 'Perennial',
  'account.vendorPortal': 'the {vendor} service portal',
  'account.hotline': 'Service hotline: {hotline}',
  'survey.subject': 'How satisfied are you with our service?',
  'survey.text':
    'Hello {name},\n\nPlease take a minute to rate our service. You need not sign in, and can answer until {until}:\n{url}\n\nThe link is personal. Do not forward it.',
  'surveyReminder.subject': 'Reminder: how satisfied are you with our service?',
  'surveyReminder.text':
    'Hello {name},\n\nOur satisfaction survey closes at {until}. It takes a minute, and this is the only reminder:\n{url}\n\nThe link is personal. Do not forward it.',
  'passkeyAdded.subject': 'A passkey was added to your Perennial account',
  'passkeyAdded.text':
    'Hello {name},\n\nThe passkey “{passkey}” was added to your account at {at}. It can be used to sign in and to sign approvals.\n\nIf this was not you, contact your security administrator immediately.',
  'passkeyRemoved.subject': 'A passkey was removed from your Perennial account',
  'passkeyRemoved.text':
    'Hello {name},\n\nThe passkey “{passkey}” was removed from your account at {at} and can no longer be used.\n\nIf this was not you, contact your security administrator immediately.',
  'portalCode.subject': 'Your sign-in code for {portal}',
  'portalCode.text':
    'Hello {name},\n\nYour sign-in code is {code}. It works once, within {minutes} minutes. Do not share it.\n\nIf you did not ask for it, ignore this mail.',
  'signInCode.subject': 'Your Perennial sign-in code',
  'signInCode.text':
    'Hello {name},\n\nYour sign-in code is {code}. It works once, within {minutes} minutes. Do not share it.\n\nIf you are not signing in now, somebody knows your password. Change it at once.',
  'passwordChanged.subject': 'Your Perennial password was changed',
  'passwordChanged.text':
    'Hello {name},\n\nYour password was changed, and your other sessions were ended.\n\nIf this was not you, contact an administrator at once.',
  'secondFactorReset.subject': 'Your Perennial authenticator was reset',
  'secondFactorReset.text':
    'Hello {name},\n\nAn administrator has reset the second factor of your account. Your authenticator app and passkeys no longer work. Set up an authenticator when you next sign in. You can sign approvals again once a security administrator has confirmed your identity.\n\nIf you did not ask for this, contact a security administrator at once.',
} as const;
