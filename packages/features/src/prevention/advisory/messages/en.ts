export const labels = {
  'advisory.singular': 'Advisory',
  'advisory.plural': 'Advisories',
  'patchStatus.singular': 'Patch status',
  'patchStatus.plural': 'Patch statuses',
} as const;

export const errors = {
  'advisory.id': 'Use an OSV id, such as GHSA-xxxx-xxxx-xxxx.',
  'advisory.event': 'An event has exactly one of introduced, fixed, last_affected and limit.',
  'advisory.introduced': 'A range needs an introduced event.',
  'advisory.affectsNobody': 'Advisory {id} affects no site, so there is nobody to send it to.',
  'advisory.notOwn': 'Advisory {id} is not about your own product. Only its publisher can withdraw it.',
  'advisory.tooMany':
    'A vendor can have at most {max} advisories. Import only those of the packages that you ship.',
} as const;

export const help = {
  'advisory': 'match security advisories against installed releases',
  'advisory import': 'import advisories',
  'advisory import <files>': 'files in OSV format',
  'advisory list': 'list advisories, most urgent first',
  'advisory list --site': 'count only this site',
  'advisory send': 'mail an advisory to the owners of the customers that it affects',
  'advisory send <id>': 'advisory ID or alias',
  'advisory send --note': 'what they should do, added to the mail',
  'advisory withdraw': 'withdraw your own advisory, and mail the owners who were warned',
  'advisory withdraw <id>': 'advisory ID or alias',
  'advisory withdraw --note': 'an explanation, added to the mail',
  'advisory show': 'show the verdict and patch deadline for each site',
  'advisory show <id>': 'advisory ID or alias',
} as const;

export const mail = {
  'subject': 'Advisory {id} ({severity}) affects your system',
  'subjectWithdrawn': 'Advisory {id} is withdrawn',
  'subjectCorrected': 'Correction: advisory {id} does not affect these systems',
  'cleared': 'Our earlier warning does not apply to:',
  'sites': 'Affected:',
  'fixable': '- {site}: {component} {version}. Fixed in {fixedIn}.',
  'unfixed': '- {site}: {component} {version}. No fixed version has been named yet.',
} as const;
