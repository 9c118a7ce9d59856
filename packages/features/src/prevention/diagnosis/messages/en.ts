export const errors = {
  'diagnosis.siteLimit':
    'Checks have run {max} times at this site in the last hour. Try again later, or open a ticket',
  'diagnosis.userLimit':
    'You have started {max} diagnoses in the last hour. Try again later, or open a ticket',
  'diagnosis.running': 'The checks are still running. Wait for the result',
} as const;

export const texts = {
  'symptom.unreachable': 'A page does not open',
  'symptom.slow': 'It is very slow',
  'symptom.error': 'An action ends with an error',
  'symptom.data': 'Quantities or amounts are wrong',
  'symptom.interface': 'Data from another system is missing',
  'symptom.access': 'I cannot sign in, or lack a permission',
  'symptom.printing': 'Printing or scanning fails',
  'symptom.other': 'Something else',
  'keywords.unreachable': 'browser cache blank timeout unreachable',
  'keywords.slow': 'slow performance timeout deadlock',
  'keywords.error': 'error fails cannot',
  'keywords.data': 'quantity amount difference mismatch rounding',
  'keywords.interface': 'interface sync MES LIMS WMS',
  'keywords.access': 'password login permission account locked',
  'keywords.printing': 'print label scan barcode',
  'verdict.fault': 'The checks found a fault',
  'verdict.no-fault': 'The checks found no fault',
  'verdict.inconclusive': 'The checks were inconclusive',
  'kind.function': 'Function check',
  'kind.data': 'Data check',
  'kind.regression': 'Regression check',
  'kind.monitor': 'Monitor',
  'monitor.ticket': 'Already reported in {no}',
  'result.pass': 'Passed',
  'result.fail': 'Failed',
  'result.inconclusive': 'Could not run',
} as const;
