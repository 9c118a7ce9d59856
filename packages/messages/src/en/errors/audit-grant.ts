export const auditGrant = {
  'auditGrant.expired':
    'Your audit grant has expired. Ask an administrator or security administrator for a new one.',
  'auditGrant.revoked':
    'Your audit grant was revoked. Ask an administrator or security administrator for a new one.',
  'auditGrant.required':
    'You have no audit period yet. Ask an administrator to grant you the role auditor again, with the period.',
  'auditGrant.periodRequired':
    'An auditor needs the period whose records they may read, such as 2026 or 2026-03-01..2027-02-28.',
  'auditGrant.periodUnexpected': 'Only the role auditor has a period. Leave it out.',
  'auditGrant.scope':
    'Your audit grant does not cover {scope}. Ask an administrator or security administrator for one that does.',
  'auditGrant.self': 'You cannot grant audit access to yourself. Ask another administrator.',
  'auditGrant.expiry': 'Must be in the future, and at most a year ahead.',
  'auditGrant.scopesRequired': 'Choose read, export or both.',
  'auditGrant.notFound': 'Audit grant {id} does not exist.',
  'auditGrant.unknownHolder': '{person} is neither a person nor an auditor key.',
  'auditGrant.period': 'Your audit grant covers {granted}, not all of {period}. Choose a period within it.',
} as const;
