export const errors = {
  'amendment.ownGate': 'Perennial requests this acknowledgement itself. Ask again on the contract’s page.',
  'amendment.nothingToConfirm': 'Version {version} needs no acknowledgement.',
} as const;

export const help = {
  'amendment': 'amendments that the customer’s owner is asked to acknowledge',
  'amendment <contract>': 'contract ID',
  'amendment list': 'list them, and whether they are acknowledged',
  'amendment request': 'ask the owner again',
  'amendment request <version>': 'the contract’s version',
  'paper': 'scans of a signed contract and its amendments',
  'paper <contract>': 'contract ID',
  'paper list': 'list them',
  'paper add': 'attach a file of at most 25 MB to the newest version',
  'paper add <file>': 'such as a PDF',
  'paper remove': 'remove one that was attached by mistake',
  'paper remove <paper>': 'its number, such as CP-1001',
} as const;

export const texts = {
  'title': 'Acknowledge the amendment of {contract}',
  'request': 'The vendor has entered these changes. You confirm that they are what you agreed.',
  'applies': 'The new terms are recorded as applying from {time}.',
  'refusal': 'The contract shows your objection. The amendment applies until the vendor changes it.',
  'subject': '{contract} has been amended',
  'lead':
    'From {time}, these changes apply. You need not sign. If they are not what you agreed, tell the vendor.',
  'noOwner': '{customer} has no owner with an address, so nobody there was notified. Please pass this on.',
  'state.unacknowledged': 'Version {version} is not acknowledged by the customer',
  'state.objected': 'The customer objects to version {version}',
  'state.acknowledged': 'Version {version} is acknowledged by the customer',
  'open': 'See the changes',
  'requestAgain': 'Request the confirmation',
  'paper.singular': 'Signed paper',
  'paper.plural': 'Signed papers',
  'attach': 'Attach a signed paper',
  'amendmentOf': 'The signed amendment of version {version}',
  'original': 'The original contract',
  'paperOf': 'This paper is',
  'byPaper': 'Version {version}: agreed on paper, as entered by the vendor',
  'withdrawn': 'The amendment was corrected, or its signed paper was attached.',
  'attachHint': 'The customer can download it. At most 25 MB.',
  'noPapers': 'No signed paper is attached.',
  'ofVersion': '{name} (version {version})',
  'remove': 'Remove',
} as const;
