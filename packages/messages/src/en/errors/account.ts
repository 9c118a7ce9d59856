export const account = {
  'account.alreadyLinked': 'The account or the identity is already linked.',
  'account.loginExists': 'This account or email address already has a login. Use another.',
  'account.passkeyExists': 'This passkey is already registered. Use another device.',
  'account.lastSecondFactor':
    'This is the last second factor of the account. Set up an authenticator app or another passkey first.',
} as const;
