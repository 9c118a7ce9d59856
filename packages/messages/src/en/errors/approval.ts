export const approval = {
  'approval.windowOrder': 'The window must end after it begins.',
  'approval.passkeyId': 'Use a passkey ID from GET /auth/passkeys.',
  'approval.challengeFormat': 'Send the challenge exactly as it was issued.',
  'approval.codeFormat': 'Enter the six-digit code.',
  'approval.proofRequired': 'Give either `password` and `totp`, or the `assertion` of a passkey.',
  'approval.subjectFormat': 'Use the form type/id, such as migration/M-1001.',
  'approval.starting': 'The approval has not started yet. Retry in a few seconds.',
  'approval.personRequired': 'Only a person can approve or sign. Sign in, or use a personal API key.',
  'approval.notConfigured': 'Signing is not configured on this installation.',
  'approval.noRole': 'This person has no role.',
  'approval.gateOfFix': 'It is requested when a fix is proposed: POST /v1/tickets/NO/propose-fix',
  'approval.gateOfEntitlement':
    'It is requested when a ticket needs more entitlement than is left: POST /v1/tickets',
  'approval.gateOfMigration': 'The migration requests it on reaching this gate: POST /v1/migrations/NO/start',
  'approval.gateOfUpgrade': 'The upgrade requests it after the rehearsal: POST /v1/upgrades/NO/start',
  'approval.gateOfChange':
    'Request it and start it on the change: POST /v1/changes/NO/approve, then /execute',
  'approval.credentialUnexpected': 'Allowed only with `"authentication": "passkey"`.',
  'approval.noPasskey': 'You have no passkey. Register one, or sign with your password and a code.',
  'approval.foreignPasskey': 'This is not one of your passkeys. GET /auth/passkeys lists them.',
  'approval.choosePasskey': 'You have several passkeys. Name the one that you will use.',
  'approval.delegateCannotSign': '{name} has no role that can sign approvals. Choose another person.',
  'approval.gateReserved': 'The gate {gate} of a {type} is reserved. {remedy}',
  'approval.windowOver': 'The window has already ended.',
  'approval.inProgress': 'Approval {no} is in progress. Wait until it ends, or change its record.',
  'approval.challengeMismatch': 'The challenge was issued for something else. Start signing again.',
  'approval.signerNotVerified':
    'Your identity could not be verified. Nothing was signed. Check the password and the code, which works only once, or retry the passkey.',
  'approval.seat': '{count} {role}',
  'approval.requestMismatch': 'The approval request conflicts with an earlier one.',
  'approval.decideFirst': 'Approval {no} is in progress. Send this again once it is decided.',
  'concession.ownGate': 'Request the change on the contract or credit itself.',
  'concession.stale':
    'The subject of {no} has changed since it was requested. Reject it, and ask the vendor for a new request.',
  'concession.needed':
    'This amendment changes the past. It takes effect when the customer’s owner signs approval {approval}.',
} as const;
