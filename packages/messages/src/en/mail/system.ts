export const system = {
  'alert.truncated': '{count} more alerts were left out by the monitoring system (truncatedAlerts).',
  'alert.unknownSeverity': "Unknown severity {values}, treated as warning. Check the ticket's level.",
  'alert.noSeverity': 'The alert has no severity label and is treated as warning.',
  'alert.otherModule': 'The alert names no module of this site and was filed under {module}.',
  'alert.firedAgain': 'The alert fired again after work on {tickets} had ended.',
  'alert.storm': 'Alert storm: {count} alerts were folded into this ticket.',
  'alert.added': 'New alerts: {count}. This ticket now has {total}.',
  'alert.stillFiring': 'The ticket is resolved, but the alert is still firing.',
  'alert.plural': 'alerts',
  'alertRefused.subject': 'No ticket could be opened for an alert',
  'alertRefused.text':
    'No ticket was opened for these alerts. Check their site label, the site and its contract.\n\n{alerts}\n\nCause: {cause}\n',

  'holidayData.ends': 'Holiday data of calendar {calendar} ends on {endsOn}',
  'holidayData.ended': 'Holiday data of calendar {calendar} ended on {endsOn}',
  'holidayData.text':
    'Calendar {calendar} has no public holidays for {year}. Due dates in that year are provisional: holidays count as working days.\n\nUpdate Perennial, or import the {year} holidays in the console (Administration > Calendars) or with:\n{command}\n\nOpen tickets are then recalculated.\n',

  'stall.failing': 'the workflow keeps failing',
  'stall.cancelled': 'the workflow was cancelled in Temporal',
  'stall.terminated': 'the workflow was terminated in Temporal',
  'stall.ended': 'the workflow ended while the record was open',
  'stall.missing': 'a workflow is missing from Temporal',
  'stall.behind': 'the workflow was reset or is behind the stored record',
  'stall.foreign': 'the number belongs to another record in Temporal',
  'stall.timingOut': 'the workflow keeps timing out',
  'stall.notStoring': 'the workflow cannot save its changes',
  'stall.unreadable': 'the workflow’s history cannot be read',
  'stall.unreachable': 'Temporal is unreachable or too slow, so no open record makes progress',
  'stall.noWorker': 'no worker is running, so no open record makes progress',
  'stall.late': 'ticket deadlines are being handled more than 15 minutes late',
  'stallRemedy.gaveUp':
    'Three attempts to restart it did not help. Find the cause in its history in Temporal UI, fix it, then run `perennial reconcile`.',
  'stallRemedy.upgrading':
    'Nothing is restarted while workers of another release are running. Finish the upgrade of Perennial.',
  'stallRemedy.noWorker': 'Start the worker. The workflow is then restarted automatically.',
  'stallRemedy.needsOperator':
    'Check the worker’s log and the workflow’s history in Temporal UI, then run `perennial reconcile`.',
  'stallRemedy.desk': 'Check Temporal and the workers. Work continues by itself once they are healthy.',
  'stalled.subject': 'Action required: {name}{others, plural, =0 { is} other { and # more are}} stalled',
  'stalled.text':
    'Until this is repaired, the records concerned take no commands and may send no warnings or escalations. SLA clocks keep running. The inbox has the current list.',
  'stalled.item': '{name}: {problem}. {remedy}',
  'restarted.subject': 'The workflow of {name} was restarted',
  'restarted.text':
    '{name} was restarted from its stored record, because {problem}.\n\nA ticket or approval continues by itself. A migration or upgrade that was under way waits for a person’s decision.\n{link}\n\nFurther restarts in the next ten minutes may appear only in the log of intake.\n',
  'erased.person': '[erased person]',
  'erased.text': '[erased]',
  'erasedRecipient.subject': '{no}: a message was not sent',
  'erasedRecipient.text':
    'The requester of {no}, or somebody in its Cc, was erased and gets no more messages. If the customer needs your replies, add another contact to Cc.\n{link}',
  'overdueP1.subject': 'P1 {no} needs you now: {title}',
  'overdueP1.text':
    'A warning, deadline or escalation of {no} was due at {when}, but its workflow has not handled it. Contact the customer now, by phone if the ticket takes no reply. SLA clocks keep running.\n{link}\n',
  'replyDelayed.subject': 'A reply to {no} could not be added yet',
  'replyDelayed.text':
    'The workflow of {no} is not responding. This reply is saved: it will be added to the ticket, or else appear in triage.\n\nFrom {from}:\n{text}\n',

  'channelFailing.subject': 'The channel {name} is not working',
  'channelFailing.receiving':
    'Perennial cannot fetch customers’ messages from {name}. Their SLA clocks still start when they arrive there.\n\n{error}\n\nCheck the channel under Administration > Channels. Waiting messages are fetched once it works again.\n',
  'channelFailing.sending':
    'Perennial could not send through {name}. Pages and notifications move on to their next channel.\n\n{error}\n\nCheck the account’s balance and quota, then test the channel under Administration > Channels.\n',
  'sealingStopped.subject': 'The audit log is no longer being signed',
  'sealingStopped.text':
    'The store was restored from a backup that is older than the audit log’s last checkpoint. Until that is acknowledged, new events are not signed, and no contract year can be exported.\n\nA security administrator must sign in with `perennial login` and run:\n\nperennial audit restored --reason TEXT\n',
  'channelTest.subject': 'Channel test {code}',
  'channelTest.text': 'An administrator is testing the channel {name}. No action is needed.',
  'webhookDisabled.subject': 'Webhook {id} was disabled',
  'webhookDisabled.text':
    'Webhook {id} was disabled because its endpoint answered 410 Gone. It receives no further events.\n\nTo enable it and resend the failed deliveries, use the console (Administration) or:\n{commands}',
} as const;
