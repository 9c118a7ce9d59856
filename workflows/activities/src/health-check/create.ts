import type { ConnectorHost } from '@perennial/connectors/ports';
import type { RecordJobActivities } from '@perennial/definitions/background/contract';
import type { PreventiveActivities } from '@perennial/definitions/health-check/contract';
import { collectCapacity } from '@perennial/features/capacity/actions/collect';
import { followCustomization } from '@perennial/features/customization/actions/follow';
import { escalateMissedChecks, openDueHealthCheck } from '@perennial/features/health-check/actions/due';
import { type HealthCheckDeps, stepHealthCheck } from '@perennial/features/health-check/actions/step';
import { commandTicket } from '@perennial/temporal/command-ticket';
import { syncHealthCheckSchedules } from '@perennial/temporal/health-check-schedules';
import { Context } from '@temporalio/activity';
import { withHeartbeat } from '../migration/heartbeat.ts';
import { runCheckAt } from '../probe/run-check.ts';

type Given = Pick<HealthCheckDeps, 'store' | 'now' | 'logger' | 'consoleUrl'> & { connectors: ConnectorHost };

export const preventiveActivities = (given: Given): PreventiveActivities & RecordJobActivities => {
  const activity =
    <Args extends unknown[], Result>(useCase: (deps: HealthCheckDeps, ...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      withHeartbeat(({ signal }) =>
        useCase(
          {
            ...given,
            command: (workflowId, envelope) => commandTicket(Context.current().client, workflowId, envelope),
            wake: () => {},
            runCheck: (request) => runCheckAt(given, request, { signal }),
          },
          ...args,
        ),
      );
  return {
    stepHealthCheck: activity(stepHealthCheck),
    followCustomization: activity(followCustomization),
    openDueHealthCheck: activity(openDueHealthCheck),
    escalateMissedChecks: activity(escalateMissedChecks),
    collectCapacity: activity(collectCapacity),
    syncHealthCheckSchedules: activity(async ({ store }) => {
      const { client, info } = Context.current();
      const temporal = { connection: client.connection, namespace: client.options.namespace };
      await syncHealthCheckSchedules(
        temporal,
        await store.healthCheckPlans.allOpen(),
        info.taskQueue.replace(/-io$/, '-flow'),
      );
    }),
  };
};
