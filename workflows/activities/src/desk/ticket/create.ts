import type { TicketActivities } from '@perennial/definitions/desk/ticket/activities';
import { origin } from '../../origin.ts';
import { type CallDeps, callStep } from './call-step.ts';
import { draftApproval } from './draft-approval.ts';
import { type PlanDeps, planClocks } from './plan.ts';
import { type ProjectDeps, projectTicket } from './project.ts';
import { type CheckDeps, runChecks } from './run-checks.ts';
import { runRollback } from './run-rollback.ts';
import { type WakeUpDeps, wakeUpDelay } from './wake-up-delay.ts';

export const ticketActivities = (
  deps: Omit<ProjectDeps, 'origin'> & CheckDeps & PlanDeps & CallDeps & WakeUpDeps,
): TicketActivities => ({
  planClocks: planClocks(deps),
  wakeUpDelay: wakeUpDelay(deps),
  callStep: callStep(deps),
  draftApproval: draftApproval(deps),
  projectTicket: projectTicket({ ...deps, origin }),
  runChecks: runChecks(deps),
  runRollback: runRollback(deps),
});
