export const errors = {
  'outsideWork.future': 'Record work after it is done. This day is in the future.',
  'outsideWork.outsideTerm':
    'This contract runs from {from} to {to}. Record the work under the contract of its day.',
} as const;

export const help = {
  'outside-work': 'work that was done outside Perennial',
  'outside-work <contract>': 'contract ID',
  'outside-work <no>': 'its number, such as OW-1001',
  'outside-work add': 'record it for the contract year and the reports',
  'outside-work --title': 'what was done; the customer reads it',
  'outside-work --on': 'the day on which it was finished',
  'outside-work --category': 'the obligation or service; default desk',
  'outside-work list': 'list it',
  'outside-work remove': 'remove an entry',
} as const;

export const texts = {
  'work.singular': 'Work entered by us',
  'work.plural': 'Work entered by us',
  'add': 'Record work',
  'intro':
    'For work that has no record here. The customer sees it in the contract year and the reports. It draws no allowance, and is not charged.',
  'title': 'What was done',
  'on': 'Finished on',
  'category': 'Category',
  'remove': 'Remove',
} as const;
