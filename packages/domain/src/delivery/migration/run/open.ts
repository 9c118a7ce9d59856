/** Builds a run's initial record. */

import type { Metering } from '../../../contracts/entitlement/rules.ts';
import type { Person } from '../../../platform/signature/rules.ts';
import type { Plan } from '../plan/rules.ts';
import type { MigrationEvent, MigrationRecord } from './rules.ts';
import { type RunTerms, termsOf } from './terms/rules.ts';

export type Opening = Metering & {
  tenant: string;
  customer: string;
  no: string;
  plan: Plan;
  /** Default: the plan's name. */
  title?: string | undefined;
  planHash: string;
  replaces?: string;
  author: Person;
  workflowId: string;
  requestId: string;
  /** Default: the plan's own, in which all phases count elapsed time. */
  terms?: RunTerms;
};

export const openRun = (
  { plan, title = plan.name, author, workflowId, requestId, terms = termsOf(plan), ...ids }: Opening,
  now: number,
): { record: MigrationRecord; event: MigrationEvent } => {
  const record: MigrationRecord = {
    ...ids,
    site: plan.site,
    title,
    planVersion: 1,
    terms,
    author,
    state: 'ready',
    phase: 'requirements',
    phases: [],
    tables: [],
    rehearsals: [],
    approvals: [],
    risks: [],
    blockers: [],
    issues: [],
    openedAt: now,
    updatedAt: now,
    seq: 1,
    rev: 1,
    workflow: { id: workflowId },
  };
  const actor = { id: author.id, kind: 'person' } as const;
  const data = { planHash: ids.planHash, planVersion: 1, site: plan.site };
  return { record, event: { seq: 1, kind: 'opened', at: now, actor, data, requestId } };
};
