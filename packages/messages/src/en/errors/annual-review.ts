export const annualReview = {
  'whatIf.unknownPhase': 'The contract has no phase {phase}. Its phases: {phases}.',
  'whatIf.unknownClock': '{level} has no SLA clock {clock}. Use one of: {clocks}.',
  'annualReview.early': 'The review of {year} can be submitted from {date}. Until then, read its draft.',
  'annualReview.badOption': 'Option {option} would make an invalid contract at {path}: {cause}',
  'annualReview.unknownOwner': 'Person {person} does not exist. Add them first.',
  'annualReview.pending':
    'Annual review {no} of this year is waiting for a signature. Sign or reject it first.',
  'annualReview.unknownOption': 'Annual review {no} has the options 1 to {count}.',
  'annualReview.replaced': 'The proposal of {no} is no longer open. See annual review {other}.',
  'annualReview.notOpen':
    'The proposal of {no} can be answered only after the report is signed, and only once.',
  'annualReview.ownGate':
    'An annual review requests its own signatures. Submit the review or choose an option instead.',
  'annualReview.noDraft':
    'Annual review {no} has no contract draft, because its proposal has not been accepted.',
} as const;
