export const erasure = {
  'erasure.handOver': '{person} must first hand over: {subjects}.',
  'erasure.notRequested':
    'Nobody has requested the erasure of {person}. Request it first: POST /v1/people/{person}/erase',
  'erasure.nothingToReview': 'The erasure of {person} has no open review list.',
  'erasure.itemNotOpen': 'Item {id} is not on the review list, or is already ticked. Read the list again.',
  'erasure.noDecision': 'Name at least one item to erase or to keep.',
  'erasure.notWaiting': 'The erasure of {person} is {phase} and needs no confirmation.',
  'erasure.alreadyRequested': 'The erasure of {person} is already {phase}.',
  'erasure.assignee': 'Ticket {no} is assigned to {person}. Assign it to someone else.',
  'erasure.openApproval':
    'Approval {no} is open and names {person}. Have it signed, or rejected and requested again by someone else.',
  'erasure.groupLead': 'Group {id} escalates to {person}. Name another lead.',
  'erasure.onlyManager': '{person} is the only manager of {id}. Name another one.',
  'erasure.onlyOnCall': 'Nobody else is on call in rota {id}. Add another person.',
  'erasure.counterpart':
    'Contract {id} names {person} as a counterpart. Apply a version that names someone else.',
  'erasure.final':
    'The data of {person} was erased, which cannot be undone. Use another ID for a new person.',
  'retention.onHold':
    'A legal hold is in place, so nothing can be deleted or erased. An administrator can release it under Administration > Data retention.',
  'handover.owns': '{person} is responsible for {subject}.',
  'handover.badSuccessor':
    '{person} cannot take over. Choose another active person of the same organisation.',
} as const;
