export const bi = {
  'lot-traceability.name': 'Lot traceability',
  'lot-traceability.definition':
    'The share of shipped lots that can be traced back to their materials and forward to every buyer.',
  'lot-traceability.numerator': 'Fully linked lots',
  'lot-traceability.denominator': 'Shipped lots',
  'lot-traceability.day': 'The lot’s first shipment',

  'trace-time.name': 'Trace time',
  'trace-time.definition':
    'The mean clock time that a mock recall needs to account for the whole quantity. Unfinished recalls do not count.',
  'trace-time.numerator': 'Hours',
  'trace-time.denominator': 'Mock recalls',
  'trace-time.day': 'The start of the recall',

  'udi-completeness.name': 'UDI completeness',
  'udi-completeness.definition':
    'Of the shipped lines that need a UDI, the share with a valid device identifier and all required production identifiers.',
  'udi-completeness.numerator': 'Complete lines',
  'udi-completeness.denominator': 'Lines that need a UDI',
  'udi-completeness.day': 'The shipment',

  'near-expiry-stock.name': 'Near-expiry stock',
  'near-expiry-stock.definition':
    'The share of stock value that expires within the warning period. Stock that has already expired is shown separately.',
  'near-expiry-stock.numerator': 'Value near expiry',
  'near-expiry-stock.denominator': 'Stock value',
  'near-expiry-stock.day': 'The period’s last day',

  'expired-unlocked.name': 'Expired, not locked',
  'expired-unlocked.definition': 'The number of expired lots in stock that can still be sold.',
  'expired-unlocked.numerator': 'Expired saleable lots',
  'expired-unlocked.denominator': 'Lots in stock',
  'expired-unlocked.day': 'The period’s last day',

  'inventory-turns.name': 'Inventory turns',
  'inventory-turns.definition':
    'Cost of goods sold divided by the mean of the month-end stock values, scaled to a year.',
  'inventory-turns.numerator': 'Cost of goods sold',
  'inventory-turns.denominator': 'Sum of month-end stock values',
  'inventory-turns.day': 'The issue, or the month end',

  'stock-accuracy.name': 'Stock accuracy',
  'stock-accuracy.definition':
    'The share of counted positions (item, lot and location) whose count is within the tolerance.',
  'stock-accuracy.numerator': 'Positions within tolerance',
  'stock-accuracy.denominator': 'Counted positions',
  'stock-accuracy.day': 'The count',

  'first-pass-yield.name': 'First-pass yield',
  'first-pass-yield.definition':
    'The share of units that pass a step without rework. Over several steps, their yields are multiplied.',
  'first-pass-yield.numerator': 'Units passed first time',
  'first-pass-yield.denominator': 'Units entered',
  'first-pass-yield.day': 'The end of the step',

  'incoming-acceptance.name': 'Incoming acceptance',
  'incoming-acceptance.definition':
    'The share of inspected incoming lots that passed. A concession does not count as a pass.',
  'incoming-acceptance.numerator': 'Accepted lots',
  'incoming-acceptance.denominator': 'Inspected lots',
  'incoming-acceptance.day': 'The inspection',

  'supplier-otd.name': 'Supplier on-time delivery',
  'supplier-otd.definition':
    'The share of due purchase lines that arrived in full within the window around the first confirmed date.',
  'supplier-otd.numerator': 'Lines on time',
  'supplier-otd.denominator': 'Lines due',
  'supplier-otd.day': 'The first confirmed date',

  'customer-otif.name': 'On time, in full',
  'customer-otif.definition':
    'The share of due order lines that were delivered in full by the promised date. Open overdue lines count as missed.',
  'customer-otif.numerator': 'Lines on time and in full',
  'customer-otif.denominator': 'Lines due',
  'customer-otif.day': 'The promised date',

  'complaint-closure.name': 'Complaints closed on time',
  'complaint-closure.definition':
    'The share of due complaints that were closed by their due date. Open overdue ones count as missed.',
  'complaint-closure.numerator': 'Closed on time',
  'complaint-closure.denominator': 'Complaints due',
  'complaint-closure.day': 'The due date',

  'capa-on-time.name': 'CAPA on time',
  'capa-on-time.definition':
    'The share of due corrective and preventive actions that were done by their first due date. Proven effectiveness is shown separately.',
  'capa-on-time.numerator': 'Done on time',
  'capa-on-time.denominator': 'Actions due',
  'capa-on-time.day': 'The first due date',

  'adverse-events-on-time.name': 'Adverse events reported on time',
  'adverse-events-on-time.definition':
    'The share of reportable adverse events that were reported within the legal time limit.',
  'adverse-events-on-time.numerator': 'Reported on time',
  'adverse-events-on-time.denominator': 'Reportable events',
  'adverse-events-on-time.day': 'The reporting deadline',

  'valid-licences.name': 'Valid licences',
  'valid-licences.definition':
    'The share of active partners and products whose licence or registration is valid.',
  'valid-licences.numerator': 'With valid papers',
  'valid-licences.denominator': 'Active partners and products',
  'valid-licences.day': 'The period’s last day',

  'by.month': 'Month',
  'by.warehouse': 'Warehouse',
  'by.product': 'Product',
  'by.supplier': 'Supplier',
  'by.customer': 'Customer',
  'by.step': 'Step',
  'by.category': 'Category',
  'template.management': 'Management',
  'template.quality': 'Quality',
  'template.warehouse': 'Warehouse',
  'state.ok': 'Measured',
  'state.noData': 'No data in this period',
  'state.unmapped': 'Not mapped for this site',
  'state.noDimension': 'The mapping lacks this dimension',
  'state.outdated': 'Made for another version of the metric',
  'state.unsigned': 'Waiting for the customer to sign the check set',
  'state.truncated': 'Too many groups. Add a filter.',
  'state.timeout': 'The query timed out. Choose a shorter period.',
  'state.failed': 'The ERP database could not be queried',
  'apart.expired': 'Already expired: {value}',
  'apart.effective': 'Proven effective: {value}',
  'unit.percent': '{value}%',
  'unit.hours': '{value} h',
  'unit.count': '{value}',
  'unit.turns': '{value}×',

  'check.sums': 'Sums of {metric}',
  'check.rows': 'Rows of {metric}',
  'formula.ratio': '{numerator} ÷ {denominator}',
  'formula.sum': '{numerator}',
  'formula.rolled': '{numerator} ÷ {denominator} for each step, multiplied',
  'formula.turns': '{numerator} ÷ ({denominator} ÷ months) × 365 ÷ days',
  'titleBy': '{metric} · {by}',
  'noLabel': '(none)',
  'metric': 'Metric',
  'value': 'Value',
  'target': 'Target',
  'targetIs': 'Target {bound}',
  'met': 'On target',
  'missed': 'Off target',
  'total': 'Total',
  'site': 'Site',
  'period': 'Period',
  'filters': 'Filters',
  'note': 'Note',
  'numerator': 'Numerator',
  'denominator': 'Denominator',
  'definition': 'Definition',
  'mapping': 'Mapping',
  'takenAt': 'Data as of',
  'overview': 'Overview',
  'definitions': 'Definitions',
  'skipped':
    '{n, plural, one {# row with a missing value is} other {# rows with missing values are}} left out',
  'ignored': 'Not filtered by: {names}',
  'cut': 'Only the first {n} groups are listed. The total covers all.',
  'report': 'Dashboard report',
  'proof': 'Verification',
  'proof.lead': 'This is the SHA-256 of the report’s JSON export.',
  'pages': 'Page | of |',
  'mail.subject': '{name}: {site}, {from} to {to}',
  'mail.link': 'Charts, PDF and Excel: {url}',
  'evidence.delivered': 'Report “{name}” delivered',
} as const;
