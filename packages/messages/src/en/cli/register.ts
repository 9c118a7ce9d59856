export const register = {
  'register.enabled': 'enabled',
  'register.disabled': 'disabled',
  'register.created': 'created',
  'register.exists': 'already exists',
  'register.empty': '(empty)',
  'register.shifts': 'Shifts that change',
  'register.removed': '{register}: removed {id}',
  'register.imported': '{register}: created {created}, updated {updated}, unchanged {unchanged}',
  'register.changes': 'Changed fields:',
  'register.ignored': 'Not imported:',
  'register.warnings': 'Warnings:',
  'register.older':
    'These versions are older than the ones recorded before. If that is wrong, correct `installed` or remove it from the file:',
  'register.nothingChanged': 'Nothing was changed.',
  'register.customerTaken':
    'Customer {id} already exists under the name "{name}". Use that --name or another --id.',
  'register.siteTaken': 'Site {site} belongs to customer {customer}. Use another --site.',
  'register.contractTaken':
    'The contract ID {id} is taken. Create the contract with `perennial contract apply`.',
  'register.held': 'Customers that get no notifications until `perennial customer release`: {count}',
  'register.inviteOwners':
    'Owners can sign once they are invited. As an administrator, name their customers again with --owners-trained-on.',
  'register.whichCustomers': 'Give either customer IDs or --all.',
  'register.noPlan': 'Service plan {id} does not exist. See `perennial service-plan list`.',
} as const;
