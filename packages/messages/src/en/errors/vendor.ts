export const vendor = {
  'vendor.emailTaken': '{email} already has an account with another vendor.',
  'vendor.notFound': 'Vendor {tenant} does not exist.',
  'vendor.notAdministrator': 'The account {email} is not an administrator of {tenant}.',
  'vendor.noAdministrator': '{tenant} has no administrator {email}. Its administrators: {known}.',
  'vendor.id': 'Use 1-63 of a-z 0-9 _ -, starting with a letter or digit.',
} as const;
