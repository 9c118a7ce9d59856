export const proof = {
  'proof.equal': 'Source and target are equal: {rows} source rows, {quarantined} of them quarantined.',
  'proof.equalAfterRepair':
    'Change capture had missed {missed} rows, which were copied again. Source and target are now equal: {rows} source rows, {quarantined} of them quarantined.',
  'proof.comparedInFreeze':
    '{changed} of {rows} rows had changed in the source. Capture does not cover this table, so it is compared again inside the freeze.',
  'proof.differs': 'Table {table} differs from the source: {summary}.',
  'proof.differs.remedy': '`migrate prove --deep` lists the rows.',
  'proof.tooBusy': 'Table {table} changes faster than it can be compared.',
  'proof.tooBusy.remedy': 'Retry when the source is less busy.',
  'proof.rowsDiffer': 'Source and target differ: {summary}.',
  'proof.sourceInUse':
    'Source and target differ: {summary}. The source is still in use, so these changes may be pending.',
  'proof.equalButLaterWrites':
    'Source and target are equal, except for {written} rows that users wrote after the cutover: {rows} source rows, {quarantined} of them quarantined.',
  'proof.quarantinedRow': 'Row {key} is quarantined.',
  'proof.viewChanged':
    'View {view} differs from the target, possibly because writes since the cutover were carried back to its tables.',
  'proof.viewChanged.remedy':
    '`migrate prove` without `--deep` compares the target with its checksums from the cutover.',
  'proof.tooManyLaterWrites':
    'Users have written too many rows since the cutover to compare the rest with the source.',
} as const;
