export const vendor = {
  'vendor.emailTaken': '{email} already has an account with another vendor.',
  'vendor.notFound': 'Vendor {tenant} does not exist.',
  'vendor.notAdministrator': 'The account {email} is not an administrator of {tenant}.',
  'vendor.noAdministrator': '{tenant} has no administrator {email}. Its administrators: {known}.',
} as const;
