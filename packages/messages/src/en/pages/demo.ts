export const demo = {
  'title': 'Demo tour',
  'hide': 'Hide the tour',
  'switch': 'Switch role',
  'intro': 'Each step signs you in with the right role and opens its page.',
  'preparing':
    'A real run is being prepared in the background. This takes a few minutes after the first start.',
  'unavailable': 'This step is unavailable: {problem}',
  'ticket': 'Answer a P1',
  'ticket.hint':
    'Acme’s warehouse has stopped. Acknowledge the ticket, triage it and respond, and watch each SLA clock stop.',
  'cutover': 'Sign a cutover',
  'cutover.hint':
    'You are the customer’s owner. The data is loaded and verified, and QA has signed. Once you sign, the demo’s lead cuts over.',
  'rollback': 'Watch a site roll back',
  'rollback.hint':
    'You are the lead. Sign this upgrade’s approval and choose this step again: the second site fails its checks and rolls back by itself.',
  'temporal': 'Follow it in Temporal UI',
  'temporal.hint':
    'The same upgrade as a workflow, in a new tab. Each wave and each site is a child workflow.',
  'year': 'Read the contract year',
  'year.hint':
    'What the contract promises, what was delivered and what is due, with the evidence for each service.',
  'fill': 'Demo: fill in password and code',
  'waiting': 'Each code works once. The next one can take 30 seconds.',
} as const;
