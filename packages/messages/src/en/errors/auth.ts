export const auth = {
  'auth.noCustomer': 'This customer key or session is not linked to a customer. Create it again.',
  'auth.unknownCredential': 'The API key or session is unknown or revoked.',
  'auth.keyExpired': 'The API key has expired. Ask an administrator for a new one.',
  'auth.sessionRevoked': 'This session was revoked. Sign in again.',
  'auth.sessionExpired': 'The session has expired. Sign in again.',
  'auth.secondFactorRequired':
    'Set up the second factor first: POST /auth/two-factor/enable, then /auth/two-factor/verify-totp.',
  'auth.noRole':
    'You have no active role. Ask an administrator to grant one or to renew your training record.',
  'auth.credentialMissing': 'Sign in, or send an API key as `Authorization: Bearer KEY`.',
  'auth.malformedHeader': 'Send `Authorization: Bearer KEY` with one API key or session token.',
  'auth.foreignOrigin': 'A request with a session cookie must come from a Perennial page (Origin header).',
  'auth.roleWithoutCustomer': 'You cannot use {action}: your customer role is not linked to a customer.',
  'auth.siteContact':
    'You are a contact of a site, and this concerns the whole company. To read it, ask your vendor to list you as a contact of the company.',
  'auth.setupKey': '{action} is not allowed with the set-up key. Sign in with `perennial login`.',
  'auth.roleRequired':
    'You do not have permission for {action}. It needs one of the roles {role}; you have {held}.',
} as const;
