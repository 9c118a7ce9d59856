/** The product's areas. In `packages/features`, an area imports only those before it. */
export const areas: readonly string[] = [
  'platform',
  'contracts',
  'desk',
  'billing',
  'prevention',
  'delivery',
  'quality',
  'customers',
];
