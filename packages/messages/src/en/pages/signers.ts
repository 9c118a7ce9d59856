export const signer = {
  'policy': 'Approval policy',
  'preset.small-team': 'Small-team policy',
  'emergency.pending': 'Emergency approval, review pending',
  'emergency.overdue': 'Emergency approval, review overdue',
  'emergency.approved': 'Emergency approval, reviewed',
  'emergency.rejected': 'Emergency approval, rejected in its review',
  'statement':
    'The small-team policy applies: the author does not sign but may carry out the work, and a colleague may sign for a role that nobody else holds.',
  'quarter':
    '{count, plural, one {# approval was} other {# approvals were}} requested under the small-team policy',
  'nobody': 'Nobody can sign as: {roles}',
  'why': 'A signer needs the role and valid training, must not be the author, and signs only once.',
  'alternative': 'These roles can sign instead: {roles}.',
  'willSign': 'Under the small-team policy, these roles sign: {roles}.',
  'grant': 'Grant a role',
  'askAdministrator': 'Ask the vendor’s administrator to grant the role.',
  'reviewer': 'Role that signs the report',
  'withdrawn.renewal': 'This renewal no longer needs your answer.',
  'withdrawn.quarterly-report': 'The report was sent to the customer, and no longer needs signatures.',
  'withdrawn.document': 'The revision was recalled or discarded, and no longer needs your signature.',
  'mail.subject': 'Nobody can sign: {title}',
  'mail.text':
    'The approval “{title}” cannot be completed. An administrator can grant the role under Administration > People.',
} as const;
