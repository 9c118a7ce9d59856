export const freeze = {
  'freeze.notOwner': 'Cannot freeze {tables}: the user does not own them.',
  'freeze.notOwner.remedy': 'Make it a member of the role that owns them.',
  'freeze.tableBusy': 'Cannot freeze table {table}: it is locked by open transactions ({sessions}).',
  'freeze.tableBusy.remedy': 'End those transactions and retry.',
} as const;
