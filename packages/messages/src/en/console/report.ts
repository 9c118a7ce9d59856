export const report = {
  'reportImprovement.add': 'Add action',
  'reportImprovement.empty':
    'No improvement actions yet. Add one for a finding, with an owner and a due date.',

  'reportEvidence.truncated': 'Showing the first {n} of {all}. Download a file for all of them.',
  'reportEvidence.empty': 'No records',
  'reportEvidence.yes': 'Yes',
  'reportEvidence.no': 'No',

  'oversight.sign': 'Review and sign',
  'oversight.note': 'What you checked and found',
  'oversight.empty': 'No tickets need review in this period.',

  'reportReview.none':
    'Sealed, with no signatures requested. Only the contract’s quarters are signed and sent.',
  'reportReview.open': 'Sealed. Requesting signatures; once signed, the report goes to the customer.',
  'reportReview.asked': 'Waiting for signatures. Once signed, the report goes to the customer.',
  'reportReview.returned': 'Returned, and not sent to the customer. See the approval for the reason.',
  'reportReview.sent': 'Signed and sent to the customer.',
  'reportReview.approval': 'View approval',
  'reportReview.again': 'Request signatures again',
  'reportPage.emptyHint': 'Quarterly reports appear here once a contract is added.',
  'reportPage.seal': 'Seal report',
  'reportPage.sealHint':
    'The period has ended. After sealing, the report and its data no longer change. A quarter’s report is then signed and sent to the customer.',
} as const;
