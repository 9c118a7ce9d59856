import { type PlanTerms, planTermsOf } from '@perennial/domain/customers/service-plan/rules';
import { canonicalize } from '@perennial/store/core/canonicalize';
import type { ServicePlan } from '../records.ts';

const isSame = (a: unknown, b: unknown): boolean => canonicalize(a ?? null) === canonicalize(b ?? null);

/** Gives a contract file the clauses of `next`, except those that it never had from `former`: these are its `own`. */
export const withPlanClauses = (file: PlanTerms, former: ServicePlan, next: ServicePlan) => {
  const differing = Object.keys({ ...planTermsOf(file), ...next.terms }).filter(
    (field) => !isSame(file[field], next.terms[field]),
  );
  const { changed = [], own = [] } = Object.groupBy(differing, (field) =>
    [former.terms, ...former.earlier].some((terms) => isSame(terms[field], file[field])) ? 'changed' : 'own',
  );
  const amended = { ...file };
  for (const field of changed)
    if (field in next.terms) amended[field] = next.terms[field];
    else delete amended[field];
  return { file: amended, changed, own };
};
