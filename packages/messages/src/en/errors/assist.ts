export const assist = {
  'fieldWork.notNow': '{id} is not in a state that allows {step}. Reload it to see what has changed',
  'fieldWork.inFuture': 'The time is in the future',
  'fieldWork.tooEarly': 'The time must be {earliest} or later',
  'fieldWork.tooLong': 'The work would last more than {days} days. Enter the time at which it ended',
  'fieldWork.badStroke': 'A stroke needs an x and a y for each point',
  'fieldWork.noSuchItem': 'The checklist has no item {item}',
  'fieldWork.checklistOpen':
    '{open, plural, one {# checklist item has} other {# checklist items have}} no result. Complete the checklist before you check out',
  'fieldWork.reportChanged': 'The report of {id} has changed. Read the new version before you sign',
  'fieldWork.ticketEnded': 'Ticket {no} is closed or cancelled. Reopen it, or open a new ticket',
  'fieldWork.alreadyDispatched': 'Visit {id} is already dispatched for this ticket. Reassign or cancel it',
  'fieldWork.addedMeanwhile': 'Somebody has just added {id} to this ticket. Check it before you add another',
  'fieldWork.tooMany': 'A ticket can have at most {max} visits and {max} remote sessions',
  'fieldWork.personRequired': 'Only a person can consent or sign. This API key names none',
  'fieldWork.notStaff': '{person} is not an active member of staff',

  'chat.tooFast':
    'You have sent {max} messages in {minutes, plural, one {a minute} other {# minutes}}. Please wait a moment',
  'chat.textOrChoice': 'Give either text or choice',
  'widget.notFound': 'This chat is not set up, or is turned off',
  'widget.badToken': 'The chat’s token was refused: {detail}',
  'widget.sharedKey': 'The widget of another customer has the same signing key. Give each customer its own',
  'widget.expired': 'The chat’s session has expired. Reload the page',
  'widget.badOrigin': 'Enter an origin without a path or wildcard, such as https://erp.example.com',
  'diagnosis.siteLimit':
    'Checks have run {max} times at this site in the last hour. Try again later, or open a ticket',
  'diagnosis.userLimit':
    'You have started {max} diagnoses in the last hour. Try again later, or open a ticket',
  'diagnosis.running': 'The checks are still running. Wait for the result',
} as const;
