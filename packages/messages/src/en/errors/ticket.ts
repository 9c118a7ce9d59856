export const ticket = {
  'ticket.notStored': 'Workflow {workflowId} accepted the command, but its ticket is missing from the store.',
  'ticket.numberFormat': 'Use a ticket number, such as T-1001.',
  'ticket.endedForDraft':
    'Ticket {no} has ended, so a reply cannot be sent. Reopen it before you save a draft.',
  'ticket.notFound': 'Ticket {no} does not exist.',
  'ticket.planOnlyAcknowledges': 'An acknowledgement is not a plan. Describe how you will solve the problem.',
  'ticket.planTooShort': 'The plan is too short. Describe how you will solve the problem.',
  'ticket.ratingRequired': 'Give a rating or a remark',
  'ticket.levelDiffers': 'Give a reason why the level differs from the priority matrix.',
  'ticket.classOrKind':
    'Give the class (configuration, data, interface, code), or `requestKind` for a service request.',
  'ticket.assigneeOrGroup': 'Give an assignee, a group, or both.',
  'ticket.stepsRequired': 'Give at least one next step, with its owner and due time.',
  'ticket.interimRequired':
    'Give a rollback, a temporary replacement, or `none` with the reason why neither is needed.',
  'ticket.interimConflict': 'Use `none` only without a rollback or a replacement.',
  'ticket.workTooLong': 'One work entry covers at most 24 hours.',
  'ticket.unknownName':
    'The {what} {id} does not exist. Choose one from GET /v1/registers/{register}, or add it first.',
  'ticket.noWorkingRole':
    '{name} cannot work on tickets. Choose somebody else, or grant the role of agent, engineer or lead.',
  'ticket.customerAssignee':
    "{id} belongs to the customer {customer}. A ticket can be assigned only to the vendor's staff.",
  'ticket.asOfFuture': 'The time must not be later than now, {now}.',
  'ticket.asOfEarly': 'Ticket {no} was opened at {time}. Choose a later time.',
  'ticket.noSuchClock': 'The ticket had no clock {name} at that time. Its clocks: {clocks}.',
  'ticket.tagFormat': 'A tag has 1 to 40 characters, without commas or line breaks.',
  'ticket.messageEmpty': 'Write a text or attach a file.',
  'ticket.addOrRemove': 'Give at least one entry to add or remove.',
  'ticket.notStaff':
    "{id} belongs to the customer {customer}. Only the vendor's staff can be mentioned or watch a ticket. Use CC for a customer's people.",
  'ticket.requesterOnly':
    'Only the person who opened ticket {no}, its customer or the service desk can do this.',
  'ticket.sameTicket': 'Choose a ticket other than {no} itself.',
  'ticket.mergeOtherCustomer':
    '{no} belongs to another customer. Link the tickets, or add both to a major incident.',
  'ticket.nothingUndelivered': 'No message to {address} is waiting to be sent again.',
  'ticket.noLongerReader':
    '{address} does not get this ticket’s messages. Enter another address, or record that you have told the customer.',
  'ticket.mergeEnded':
    '{no} is already resolved, closed or cancelled. Reopen it, or merge into another ticket.',
  'ticket.mergeOpposite': '{into} is being merged into {no}. Reload the ticket.',
  'ticket.incidentNotFound': 'Major incident {no} does not exist.',
  'ticket.incidentResolved': 'Major incident {no} is resolved. Reopen it before adding tickets.',
  'ticket.namesCustomer':
    'The message names “{name}”, but goes to other customers too. Remove the name, or reply on that ticket alone.',
  'ticket.mergeWithoutSla':
    '{no} has an SLA and {into} has none. Merge {into} into {no} instead, or link them.',
  'requestType.numberFormat': 'Use the number of a request type, such as RT-1001.',
  'requestType.keyFormat':
    'A key starts with a letter and has up to 40 letters, digits, hyphens or underscores.',
  'requestType.filterFormat': 'Use key=value, such as lot=A2603.',
  'requestType.required': '{label} is required.',
  'requestType.notNumber': '{label} must be a number, such as 12.5.',
  'requestType.notDate': '{label} must be a date, as YYYY-MM-DD.',
  'requestType.notChoice': '{label} must be one of: {choices}.',
  'requestType.unknownField': 'The request type “{name}” has no field {key}.',
  'requestType.setsType': 'The request type sets type and requestKind. Leave them out.',
  'requestType.missing': 'Custom fields need a request type. Choose one.',
  'requestType.unavailable': 'Request type {no} does not exist or is disabled. Choose another one.',
  'ticket.exportTooLarge': 'More than {max} tickets match. Narrow the filters and export again.',
  'ticket.replyUnavailable': 'Saved reply {no} does not exist or is retired.',
  'ticket.replyTags':
    'Nothing was sent: the tags of “{title}” do not fit. A ticket holds {max} tags of up to 40 characters.',
  'ticket.reportedAtStaffOnly': 'Only the service desk can enter an earlier time of report. Leave it out.',
  'ticket.reportedAtRange': 'The time of report must be within the last {days} days, and not in the future.',
  'ticket.planChanged':
    'Nothing was sent: the effects or recipients have changed since the preview. Check them, and submit again.',
  'ticket.soleCommand': '"{name}" cannot be combined with other steps. Send it by itself.',
  'ticket.ccRemoved': 'The service desk removed {address} from this ticket. Ask them to add it again.',
} as const;
