export const errors = {
  'bundle.notSealed':
    'The audit log has not signed this export yet. Try again in a minute; if that fails too, check that the sealer is running.',
} as const;

export const texts = {
  'title': 'Evidence of the contract year',
  'running': 'The year is still running. Exported {at}',
  'ended': 'Exported {at}',
  'version': '{id}, version {version}',
  'item': 'Item',
  'signedBy': 'Signed by',
  'file': 'File',
  'none': 'None in this year.',
  'nothingDue': 'None due',
  'folder.contract': 'Contract versions',
  'folder.reports': 'Reports',
  'folder.statements': 'Confirmed statements of account',
  'folder.changes': 'Changes',
  'folder.documents': 'Controlled documents',
  'folder.certificates': 'Training certificates',
  'folder.records': 'Records behind the totals',
  'targets': 'SLA targets',
  'availability': 'Monitored time of each site',
  'credits': 'Service credits and their calculation',
  'delivered': 'Work delivered',
  'account': 'The year’s account at the time of export',
  'total.attainment': 'SLA targets met',
  'total.availability': 'Availability',
  'total.credits': 'Service credits',
  'total.balance': 'Balance',
  'verify': 'How to verify',
  'verifyLead':
    'Run python3 verify.py in this folder. It needs no network. It checks every file against the audit log, and recomputes attainment, availability, credits and the balance.',
  'log': 'Audit log',
} as const;
