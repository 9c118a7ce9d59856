export const labels = {
  'securityPolicy.singular': 'Security policy',
  'securityPolicy.plural': 'Security policies',
  'securityReview.singular': 'Security review',
  'securityReview.plural': 'Security reviews',
} as const;

export const summary = {
  'title': 'Accounts at {site} ({no})',
  'request': 'You have reviewed each account at {site}, and confirm which stay and which are revoked.',
  'revoked': 'Revoke {count}: {list}',
  'kept': 'Keep {count}: {list}',
  'flagged': 'Kept despite a security finding ({count}): {list}',
  'time': 'The vendor then gets a ticket to revoke them. They work until that is done.',
  'risk': 'People and programs that use a revoked account lose their access.',
  'unchecked': 'Only the accounts that the review found are listed.',
  'refusal': 'No account is revoked, and the decisions can be changed.',
} as const;

export const errors = {
  'review.role': 'Use a role name of at most 63 characters, without quotes or backslashes.',
  'review.noPolicy':
    'Site {site} has no security policy. Set one with `perennial security-review configure`.',
  'review.notDeciding': 'Review {no} is not waiting for decisions.',
  'review.unknownAccount': 'Review {no} has no account {account}.',
  'review.unknownClock': 'The contract has no regulatory clock {clock} for this level.',
} as const;

export const help = {
  'security-review': "review the security of customers' sites",
  'security-review <site>': 'site ID',
  'security-review <no>': 'review number, e.g. SR-1001',
  'security-review <accounts>': 'account names from `security-review show`',
  'security-review configure': "set a site's security policy",
  'security-review configure <file>': 'policy as YAML or JSON (default: the built-in checks)',
  'security-review configure --reason': 'why the policy changes',
  'security-review start': 'start a review now',
  'security-review list': 'list reviews, newest first',
  'security-review list --site': 'only this site',
  'security-review show': "show a review's findings and accounts",
  'security-review confirm': 'confirm accounts',
  'security-review revoke': 'revoke accounts',
  'security-review incident': 'report a security incident and start its regulatory clocks',
  'security-review incident --title': 'ticket title',
  'security-review incident --description': 'what happened',
  'security-review incident --detected-at': 'when it was detected, e.g. 2026-03-01T09:30:00+08:00',
  'security-review incident --level': 'ticket level (default: P1)',
} as const;
