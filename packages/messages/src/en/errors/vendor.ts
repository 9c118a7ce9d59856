export const vendor = {
  'vendor.emailTaken': '{email} already has an account with another vendor.',
  'vendor.notFound': 'Vendor {tenant} does not exist.',
  'vendor.notAdministrator': 'The account {email} is not an administrator of {tenant}.',
  'vendor.noAdministrator': '{tenant} has no administrator {email}. Its administrators: {known}.',
  'vendor.id': 'Use 1-63 of a-z 0-9 _ -, starting with a letter or digit.',
  'vendor.hotline': 'Enter a phone number of 3 to 29 digits, spaces and hyphens, such as 400-820-1234.',
  'vendor.feeHidden': 'This contains the fee, which only your company’s owner may see.',
  'vendor.ownFix':
    'You proposed this fix, so you cannot approve it. Have another lead approve it, or reject it and let a colleague propose it.',
  'vendor.policyOrRoles': 'Give either `policy` or `roles`.',
} as const;
