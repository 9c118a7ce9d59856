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

  'reportPage.emptyHint': 'Quarterly reports appear here once a contract is added.',
  'reportPage.seal': 'Seal report',
  'reportPage.sealHint': 'The period has ended. After sealing, the report and its data no longer change.',
} as const;
