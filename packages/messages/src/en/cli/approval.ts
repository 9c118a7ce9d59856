export const approval = {
  'approval.hashFormat': 'Use the SHA-256 of the record: 64 lower-case hex digits.',
  'approval.signatureFormat': 'Use a signature ID from `approvals show`.',
  'approval.bothStatements': 'Give the statement in both languages: --statement-zh and --statement-en.',
  'approval.signInBrowser': 'Sign in your browser:',
  'approval.noBrowser': 'Could not open a browser. Open the URL above yourself.',
  'approval.noPrompt': 'Cannot prompt for the password. Pipe in the password and the code, one per line.',
  'approval.fullText': 'The statement, lists and warnings: perennial approvals show {no}',
  'approval.deferred': 'Your signature is saved. It takes effect as soon as Temporal is available.',
  'approval.nonePending': '{no} has no pending approval.',
  'approval.signedFor': '{signer} (on behalf of {person})',
} as const;
