/** What consulting delivered under a contract, for the annual review and as the contract year's evidence. */

import type { Scope } from '@perennial/domain/scope/rules';
import type { RecordRepositories } from '../../../store.ts';
import { type Assessment, decisionOn, type Finding, totalsOf } from '../rules.ts';

type Sources = { assessments: Pick<RecordRepositories['assessments'], 'list'> };

type Totals = { count: number; cost: number; annualBenefit: number };

export type AssessmentSummary = Pick<Assessment, 'no' | 'kind' | 'site' | 'siteName' | 'currency'> & {
  signedAt: number;
  /** Money is in minor units. `verdict` is absent while the customer has not decided. */
  findings: (Pick<Finding, 'title' | 'risk' | 'recommendation' | 'cost' | 'annualBenefit' | 'assumptions'> & {
    verdict?: 'accepted' | 'declined';
  })[];
  recommended: Totals;
  accepted: Totals;
};

/** Those signed in `[from, to)`, oldest first, with the decisions made up to `asOf`. */
export const summarizeAssessments = async (
  store: Sources,
  scope: Scope,
  { contract, from, to, asOf }: { contract: string; from: number; to: number; asOf: number },
): Promise<AssessmentSummary[]> => {
  const { items } = await store.assessments.list(scope, { contract, state: 'delivered' });
  const summaries = items.flatMap(
    ({ no, kind, site, siteName, currency, signature, decisions, findings: all }) => {
      const signedAt = signature?.at ?? Number.NaN;
      if (!(signedAt >= from && signedAt < to && signedAt <= asOf)) return [];
      const made = decisions.filter(({ at }) => at <= asOf);
      const findings = all.map(({ title, risk, recommendation, cost, annualBenefit, assumptions }, i) => {
        const verdict = decisionOn(made, i + 1)?.verdict;
        return { title, risk, recommendation, cost, annualBenefit, assumptions, ...(verdict && { verdict }) };
      });
      const accepted = findings.filter(({ verdict }) => verdict === 'accepted');
      return {
        no,
        kind,
        site,
        siteName,
        currency,
        signedAt,
        findings,
        recommended: { count: findings.length, ...totalsOf(findings) },
        accepted: { count: accepted.length, ...totalsOf(accepted) },
      };
    },
  );
  return summaries.sort((a, b) => a.signedAt - b.signedAt || (a.no < b.no ? -1 : 1));
};
