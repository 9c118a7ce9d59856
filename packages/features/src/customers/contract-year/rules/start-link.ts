import type { ObligationKind } from '@perennial/domain/contracts/obligation/rules';
import type { Action } from '@perennial/domain/platform/access/matrix';
import type { DateRange } from '@perennial/domain/time/rules';

const forms = {
  'version-plan': ['/upgrades?tab=versions&start=version-plan', 'register.write'],
  'health-check': ['/prevention?tab=healthChecks&start=health-check', 'health-check.write'],
  'drill': ['/prevention?tab=drills&start=drill', 'recovery.write'],
  'security-review': ['/prevention?tab=reviews&start=security-review', 'site-security.write'],
  'training': ['/training?tab=sessions&start=training', 'course.write'],
  'held-training': ['/training?tab=sessions&start=held-training', 'course.write'],
  'document-review': ['/training?tab=documents', 'document.write'],
  'assessment': ['/prevention?tab=assessments&start=assessment', 'assessment.write'],
  'survey': ['/training?tab=surveys&start=survey', 'survey.write'],
  'ticket': ['/tickets/new', 'ticket.open'],
  'customization': ['/prevention?tab=customizations&start=customization', 'customization.write'],
  'change': ['/changes/new', 'change.write'],
  'migration': ['/migrations/new', 'migration.plan'],
  'upgrade': ['/upgrades/new', 'upgrade.plan'],
  'contract': ['/contracts/new', 'contract.write'],
} as const;

export type WorkKind = keyof typeof forms;

export type WorkFor = { customer: string; contract?: string | undefined; site?: string | undefined };

type Start = { link: string; permission: Action };

/** The console's form that starts the work, prefilled. */
export const startOfWork = (kind: WorkKind, { customer, contract, site }: WorkFor): Start => {
  const [path, permission] = forms[kind];
  const prefill = new URLSearchParams({
    forCustomer: customer,
    ...(contract && { forContract: contract }),
    ...(site && { forSite: site }),
  });
  return { link: `${path}${path.includes('?') ? '&' : '?'}${prefill}`, permission };
};

export const startOfObligation = (
  { id, customer, contract }: Record<'id' | 'customer' | 'contract', string>,
  { kind, site, from, to }: DateRange & { kind: ObligationKind; site?: string | undefined },
): Start => {
  const permission = 'report.seal';
  if (kind === 'quarterly-report')
    return { link: `/reports?contract=${contract}&period=${from}..${to}`, permission };
  if (kind === 'renewal')
    return { link: `/contracts/${contract}?start=renewal`, permission: 'contract.write' };
  if (kind === 'annual-review') return { link: `/annual-reviews/${id}`, permission };
  return startOfWork(kind, { customer, contract, site });
};
