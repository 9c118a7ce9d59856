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
  'reportSend.open': 'Send to customer',
  'reportSend.submit': 'Send report',
  'reportSend.hint': 'The quarter has ended. Its report has not been sent yet.',
  'reportSend.intro':
    'Each of these people gets a personal link by mail: {recipients}. A sent report is sealed, and its figures no longer change.',
  'reportSend.nobody': 'To send this report, add an owner with an email address on the customer’s page.',
  'reportSend.held':
    'This customer gets no mail until you turn on their notifications on the customer’s page.',
  'reportSend.withdraws': 'It needs no signatures, so sending it withdraws the request for them.',
  'reportSend.sent': 'Sent to the customer.',
} as const;
