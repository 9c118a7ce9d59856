export const ticket = {
  'ticket.archived': 'The ticket is archived. Open a new ticket.',
  'ticket.dutiesOpen':
    'These clocks are still running: {clock}. Stop them with stop-clock once the report is filed.',
  'ticket.personRequired':
    'A fix that needs signatures must be proposed and verified by a person. Sign in, or use a personal API key.',
  'ticket.acknowledged': 'The ticket is already acknowledged. Respond with a plan next.',
  'ticket.classRequired':
    'A ticket of type {ticketType} needs a class: configuration, data, interface or code.',
  'ticket.requestKindRequired': 'A service request needs a kind: {category}.',
  'ticket.levelReasonRequired': 'Give a reason for changing the level from {from} to {to}.',
  'ticket.noFourthLevel': 'The contract has no level P4. Choose P1, P2 or P3.',
  'ticket.levelUnchanged': 'The ticket is already at level {level}.',
  'ticket.unknownRollbackStep': 'The module has no rollback step {step}. Use one of: {steps}.',
  'ticket.noRollbackSteps':
    'The module has no automated rollback steps, so {step} cannot be used. Give instructions instead.',
  'ticket.signaturesRequired': 'This fix needs signatures. Sign approval {no} (`perennial approve {no}`).',
  'ticket.leadApproves': 'Only a lead can approve a fix.',
  'ticket.confirmRollback': 'Confirm the rollback first, with the rollback command and a note.',
  'ticket.verifierInvolved': 'The author and the approvers of a fix cannot verify it. Ask someone else.',
  'ticket.rollbackRunning': 'The automated rollback {step} is running. Wait until it ends.',
  'ticket.noRollbackPending': 'No rollback is waiting for confirmation.',
  'ticket.alreadyAccepted':
    'The solution is already accepted. Staff will close the ticket with a change record.',
  'ticket.noUnread': 'The ticket has no unread message.',
  'ticket.changeRecordRequired':
    'Before closing, give a change record (what, impact, prevention), or say why nothing was changed (noChange).',
  'ticket.notAlert': 'Only an alert ticket can be marked as ended.',
  'ticket.clockRunning': 'The clock {clock} is already running.',
  'ticket.attachableClocks': 'At level {level} the contract allows attaching only these clocks: {clock}.',
  'ticket.noAttachableClock': 'The contract has no clock to attach at level {level}.',
  'ticket.clockNotStoppable': 'The clock {name} cannot be stopped manually now. Clocks that can: {clock}.',
  'ticket.workInFuture': 'Work cannot be logged for a time in the future.',
  'ticket.tooMuchWork': 'A ticket holds at most {max} work entries. Combine some of them.',
  'ticket.notAllowedNow': 'The command {command} is not allowed while the ticket is {ticketState}.',
  'ticket.changedMeanwhile':
    'The ticket has changed since you read it. Read it again, then repeat your edit.',
  'ticket.writtenMeanwhile':
    'Somebody else has written on this ticket since you last read it. Read the new message, then send again.',
  'ticket.listFull': 'A ticket holds at most {max} entries in `{list}`. Remove one first.',
  'ticket.mergeAbsorbed': '{into} was merged into this ticket. Choose another one.',
  'ticket.notAnswerable':
    'An answer cannot resolve a P1 or P2 fault, an alert, or a ticket that has a fix or workaround or needs approval. Propose a fix and verify it.',
  'ticket.typeUnchanged': 'The ticket already has this type.',
  'ticket.nothingToCorrect': 'Change at least one field.',
  'ticket.moveDuringFix':
    'The site and module cannot change while a fix is being approved or verified. Correct them afterwards.',
  'ticket.refileRequester':
    '{email} is not a contact of the new customer, and would get its mail. Give the requester, even if it is the same person.',
  'ticket.staffCorrect': 'Only the service desk can change this now. Write the correction in a message.',
  'ticket.siteOfOtherCustomer':
    '{site} belongs to another customer. Refile the ticket to open it again there.',
  'ticket.siteOfOtherContract':
    '{site} is not under this ticket’s contract. The service desk can refile the ticket there.',
  'ticket.notRefilable':
    'Only a ticket that a person reported can be refiled, and not once it is cancelled or archived, or while a regulatory clock runs.',
  'ticket.refileUnchanged': 'Choose another site, or give another time of report.',
  'ticket.alreadyRefiled': 'The ticket has already been opened again as {no}.',
  'ticket.noSuchMessage': 'Event {seq} is not a message of this ticket.',
  'ticket.numberPattern':
    'Write 4 to 40 characters, with # for a digit, @ for a letter and ? for either, such as AP-####-####.',
  'ticket.retypeSystem': 'The type of an alert, or of a ticket that the system opened, cannot be changed.',
  'ticket.retypeApproval':
    'The contract requires approval for this ticket, and the new type would avoid it. Complete or cancel the ticket instead.',
  'ticket.retypeFault': 'A P1, or a ticket with a workaround or a proposed fix, cannot become a question.',
  'ticket.ruleForbidden': 'A rule can only assign, tag and add internal notes.',
  'ticket.ruleEndsClock': 'The transfer would end the clock {clock}, so a person must make it.',
} as const;
