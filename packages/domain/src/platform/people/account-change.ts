/** What a vendor's administrator can do that could let somebody else act as one of a customer's people. */
export const accountChangeKinds = [
  'address',
  'invitation',
  'password',
  'secondFactor',
  'singleSignOn',
  'owner',
  'ownerRemoved',
] as const;

export type AccountChange = {
  person: string;
  kind: (typeof accountChangeKinds)[number];
  at: number;
  by: string;
};
