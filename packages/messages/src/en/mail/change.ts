export const change = {
  'changeNotice.subject': '[{no}] Change notice: {title}',
  'changeNotice.text':
    'We plan to make the following change: {title}\nSites: {sites}\nImpact: {impact}\nEarliest start: {start}, within the maintenance window agreed for each site.\nPlease acknowledge by {acknowledgeBy}, through your account manager or here:\n{url}',
  'changeNotice.downtime': 'Downtime: up to {time} at each site',
  'changeCancelled.subject': '[{no}] Change cancelled: {title}',
  'changeCancelled.text':
    'The change that we announced for {start} or later has been cancelled: {title}\nSites: {sites}\nIf it is rescheduled, we will send a new notice.',
  'unacknowledged.subject': '[{no}] {customer} has not acknowledged the change notice',
  'unacknowledged.text': '{customer} has not acknowledged {no}: {title}',
  'unacknowledged.noContact':
    '{customer} has no contact with an email address, so {no} was not delivered: {title}',
  'unacknowledged.action':
    'The earliest start is {start}. Contact the customer and record the reply: perennial notice acknowledge {no} --note "..."',
  'assessment.subject': '[{no}] Please assess the change',
  'assessment.text':
    '{no} ({title}) is due for assessment. Check whether it achieved its purpose and record the result:\nperennial change assess {no} --result effective --note "..."\n',

  'regulation.upcoming': '[{id}] {title}: {days, plural, one {# day} other {# days}} left',
  'regulation.inForce': '[{id}] {title} is in effect and has open items',
  'regulation.summary': '{source}, effective {day}. Open items ({open}):',
  'regulation.site': '- {site}: not yet adopted',
  'regulation.document': '- {title} ({owner}): document needs updating',
  'regulation.reader': '- {person}: not yet read',
  'regulation.footer': 'Details: perennial regulation trace {id}',
} as const;
