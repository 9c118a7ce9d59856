export const approval = {
  'statement.rows':
    '{source, select, rehearsal {The rehearsal} other {The load}} read {read, number} rows: {written, number} written, {quarantined, number} quarantined, {merged, number} merged.',
  'statement.limited': 'The proof is limited: {list}',
  'statement.covered': 'The comparison covers {list}.',
  'statement.share': '{compared, number} of {total, number} {objects}',
  'statement.excluded': 'Excluded: {list}.',
  'statement.notMigrated': 'Not carried over: {list}.',
  'statement.more': '{count} more',
  'statement.seeReport': 'The report lists all of them.',
  'statement.semicolon': '; ',
  'statement.noReverse':
    'There is no reverse replication: after a rollback, the old system lacks everything entered in the new one.',
  'statement.partialReverse':
    'No reverse replication for {list}: after a rollback, the old system lacks what was entered there.',
  'statement.trialLoads': 'The target is not in service. One approval covers all trial loads into: {list}.',
  'statement.existingRows': 'Existing rows stay in the target only: {list}.',
  'statement.totalsDiffer': 'Business totals that differed when last measured: {list}.',
  'statement.notices': 'Notes: {list}',
  'approval.requested': 'Your signature is requested.',
  'approval.reminded': 'Reminder: this still needs your signature.',
  'approval.record-changed':
    'The record has changed, so all earlier signatures are void. Please review it again.',
  'approval.delegated': '{actor} has delegated a signature to you.',
  'approval.approved': 'This has been approved.',
  'approval.rejected': '{actor} has rejected this.',
  'approval.unsigned': 'This was not signed in time, and counts as rejected.',
  'approval.revoked': '{actor} revoked a signature.',
  'approval.escalated': 'This approval is overdue.',
  'approval.glass-broken': 'Emergency approval: {actor} approved alone. It must be reviewed by {due}.',
  'approval.review-due':
    'Execution began under an emergency approval with fewer signatures. Someone who neither signed nor executed it must review it by {due}.',
  'approval.review-overdue': 'The review of an emergency approval is overdue. It was due at {due}.',
  'approval.awaiting': 'Awaiting: {missing}.',
  'approval.subject': '{state}: {title}',
  'approval.pleaseSign': 'Please sign',
  'approval.confirmEnded':
    'The following request of {time} no longer applies, and needs no answer. A request that replaces it comes in its own mail.',
  'approval.withdrawn': 'Withdrawn',
  'approval.confirmed': 'The customer has confirmed the following.',
  'approval.confirmAt':
    'Open this link to agree or object. You need no account or password. A reply to this message confirms nothing.',
  'approval.confirmReminder': 'Hello {name},\n\nWe are still waiting for your answer on the following.',
  'approval.confirmLead': 'Hello {name},\n\nPlease check and confirm the following.',
  'approval.pleaseConfirm': 'Please confirm',
  'approval.pleaseReview': 'Please review',
  'approval.signAt': 'A reply to this message is no signature. Sign or reject here:',
  'approval.readAt': 'Details:',
  'approval.inGroup': 'An approval has been updated',
  'approval.expired':
    'This request was withdrawn or has expired. It needs no signature, and earlier ones allow nothing.',
} as const;
