import type { Decided } from '@perennial/domain/contracts/attainment/attainment';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { AnnualReport, Replay, ReviewInput, Scenario, WhatIf } from '../rules.ts';

type YearTarget = Decided & { ticket: string; dueAt: number | null; stoppedAt: number | null };

type YearTicket = Pick<TicketRecord, 'no' | 'title' | 'level' | 'site' | 'module' | 'openedAt'> & {
  endedAt?: number | undefined;
};

export type YearTickets = { tickets: YearTicket[]; targets: YearTarget[] };

/** Each returns undefined if the scope has no such year. @throws DomainError `request.invalid` for a faulty scenario */
export type AnnualReports = {
  compose(scope: Scope, year: string, input?: ReviewInput, asOf?: number): Promise<AnnualReport | undefined>;
  /** Every SLA target that counts in the year, and the year's tickets. */
  targets(scope: Scope, year: string, asOf: number): Promise<YearTickets | undefined>;
  whatIf(
    scope: Scope,
    year: string,
    scenario: Scenario,
  ): Promise<
    { currency: string; actual: Replay; whatIf: WhatIf; coverage?: Coverage | undefined } | undefined
  >;
};
