export const report = {
  'report.periodOpen': 'The period {period} ends at {end}. Seal the report after that.',
  'report.needsSignatures': 'This contract’s reports need signatures. Seal the report to request them.',
  'report.notQuarter': '{period} is not a contract quarter or a calendar quarter of the contract’s term.',
  'report.noRecipient':
    'The report has no recipient. Add an owner with an email address on the customer’s page.',
  'report.beingRequested': 'Signatures are being requested for this report. Try again in a few seconds.',
} as const;
