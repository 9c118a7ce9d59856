import type { Decided } from '@perennial/domain/attainment/attainment';
import type { Scope } from '@perennial/domain/scope/rules';
import type { AnnualReport, Replay, ReviewInput, Scenario, WhatIf } from '../rules.ts';

export type YearTarget = Decided & { ticket: string; dueAt: number | null; stoppedAt: number | null };

/** Each returns undefined if the scope has no such year. @throws DomainError `request.invalid` for a faulty scenario */
export type AnnualReports = {
  compose(scope: Scope, year: string, input?: ReviewInput, asOf?: number): Promise<AnnualReport | undefined>;
  /** Every SLA target that counts in the year. */
  targets(scope: Scope, year: string, asOf: number): Promise<YearTarget[] | undefined>;
  whatIf(
    scope: Scope,
    year: string,
    scenario: Scenario,
  ): Promise<{ currency: string; actual: Replay; whatIf: WhatIf } | undefined>;
};
