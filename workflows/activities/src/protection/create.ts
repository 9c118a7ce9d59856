/** The activities of drills and security reviews, and the periodic work of backups and advisories. */
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { JobStep } from '@perennial/definitions/background/contract';
import type { DrillActivities } from '@perennial/definitions/drill/contract';
import type { UseCaseDeps } from '@perennial/features/deps';
import { endDrill } from '@perennial/features/drill/actions/end';
import { loadDrill, type RunCheck, runDrillStep } from '@perennial/features/drill/actions/run';
import { sweepProtection } from '@perennial/features/protection/actions/sweep';
import { runReview } from '@perennial/features/security-review/actions/run';
import { commandTicket } from '@perennial/temporal/command-ticket';
import { Context } from '@temporalio/activity';
import { withHeartbeat } from '../migration/heartbeat.ts';
import { runCheckAt } from '../probe/run-check.ts';

export const protectionActivities = (
  given: Pick<UseCaseDeps, 'store' | 'now' | 'logger'>,
  connectors: ConnectorHost,
): DrillActivities & { runSecurityReview: JobStep; sweepProtection: () => Promise<void> } => {
  const deps: UseCaseDeps = {
    ...given,
    command: (workflowId, envelope) => commandTicket(Context.current().client, workflowId, envelope),
    wake: () => {},
  };
  const run: RunCheck = (request, inputs) =>
    runCheckAt({ store: deps.store, connectors }, request, {
      inputs,
      signal: Context.current().cancellationSignal,
    });
  return {
    loadDrill: (job) => withHeartbeat(() => loadDrill(deps, job)),
    runDrillStep: (job, step) => withHeartbeat(() => runDrillStep(deps, run, job, step)),
    endDrill: (job) => withHeartbeat(() => endDrill(deps, job)),
    runSecurityReview: (job) => withHeartbeat(() => runReview(deps, run, job)),
    sweepProtection: () => withHeartbeat(() => sweepProtection(deps)),
  };
};
