/** Turns what the vendor has stated about a contract's service terms into clauses, and marks the rest as unentered. */
import { type ServiceTerm, serviceTerms } from '@perennial/domain/contracts/contract/rules';
import { includedServices, withIncluded } from '@perennial/domain/customers/service-plan/included';
import type { PlanTerms } from '@perennial/domain/customers/service-plan/rules';
import type { ServicePlan } from '../records.ts';

/** `plan` states all terms, and `sla` only its targets. `standard` has the vendor's own targets. */
export type Stated = {
  standard: ServicePlan;
  plan?: ServicePlan;
  includes?: string;
  replacesServices?: boolean;
  sla?: ServicePlan;
};

const only = (terms: PlanTerms, fields: string[]): PlanTerms =>
  Object.fromEntries(Object.entries(terms).filter(([field]) => fields.includes(field)));

const targets = ['matrix', 'levels'];
const handling = ['approval', 'autoCloseAfterMs', 'reopenWithinMs', 'notices'];
const billing = ['periods', 'instalments', 'tax', 'paymentDays'];
const commitments = ['availability', 'credits', 'changeNotice', 'recovery', 'obligations', 'otherClauses'];

export const termsIn = ({ plan, includes, sla }: Stated): ServiceTerm[] =>
  serviceTerms.filter((term) => plan || (term === 'services' && includes) || (term === 'sla' && sla));

const servicesOf = (entered: unknown, { includes, replacesServices, plan }: Stated): unknown => {
  if (!includes) return plan ? plan.terms.services : entered;
  return entered && !replacesServices ? withIncluded(entered, includes) : includedServices(includes);
};

/** Those of the `open` terms that are not stated become unentered. What the customer pays never changes. */
export const withStatedTerms = (file: PlanTerms, open: readonly ServiceTerm[], stated: Stated): PlanTerms => {
  const { standard, plan, sla = plan } = stated;
  const unentered = open.filter((term) => !termsIn(stated).includes(term));
  const kept = open.includes('services') ? undefined : file.services;
  return {
    ...(plan && only(plan.terms, commitments)),
    ...file,
    ...((sla || open.includes('sla')) && only((sla ?? standard).terms, targets)),
    services: servicesOf(kept, stated),
    unentered,
  };
};

/** The clauses of a new contract that has no plan. */
export const clausesWithoutPlan = (standard: ServicePlan, includes?: string): PlanTerms =>
  withStatedTerms(only(standard.terms, [...handling, ...billing]), serviceTerms, { standard, includes });
