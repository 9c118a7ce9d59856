export const accountChange = {
  'subject': 'Account change: {name}',
  'text':
    '{name}: {change}.\n\nIf you did not expect this, contact your service provider at once. The change is shown beside this person’s later signatures.',
  'address': 'The vendor changed the contact address',
  'invitation': 'The vendor issued an invitation that it could see, or that went to another address',
  'password': 'The vendor reset the password',
  'secondFactor': 'The vendor reset the second factor',
  'singleSignOn': 'The account was linked to an identity provider that the vendor set up',
  'owner': 'The vendor made this person an owner, who can sign for the customer',
  'ownerRemoved': 'The vendor no longer lists them as an owner',
  'title': 'Keys and account changes',
  'keys': 'API keys that the vendor issued for you',
  'changes': 'The vendor’s changes to your accounts',
  'none': 'None',
  'authorise': 'Authorise',
  'withdraw': 'Withdraw authorisation',
  'authoriseHint':
    'Whoever has this key can then consent to remote access, sign visit reports, answer surveys and confirm readings as {name}. The vendor has seen the key.',
} as const;
