/** The spans of workflows and activities. Arguments, results and error messages never enter them. */
import type { TraceSinks } from '@perennial/definitions/platform/telemetry/trace';
import { traceHeader } from '@perennial/domain/platform/trace/rules';
import { inSpan, isTracing, recordSpan, workflowIdAttribute } from '@perennial/service-kit/tracing';
import { defaultPayloadConverter } from '@temporalio/common';
import type { ActivityInterceptorsFactory, InjectedSinks } from '@temporalio/worker';

type Run = { workflowId: string; runId: string };

const runAttributes = (type: string | undefined, run: Run | undefined) => ({
  'temporal.workflow.type': type,
  'temporal.run.id': run?.runId,
  ...workflowIdAttribute(run?.workflowId),
});

export const traceSinks: InjectedSinks<TraceSinks> = {
  trace: {
    span: {
      fn: (info, { name, startedAt, ...ids }) =>
        recordSpan(name, {
          ...ids,
          // The start is by the Temporal server's clock, which may be ahead.
          startedAt: Math.min(startedAt, Date.now()),
          attributes: runAttributes(info.workflowType, info),
        }),
    },
  },
};

/** An activity without a trace, such as one after a timer, starts its own. */
export const traceActivities: ActivityInterceptorsFactory = ({ info }) => ({
  inbound: {
    execute(input, next) {
      if (!isTracing()) return next(input);
      const header = input.headers[traceHeader];
      const parent = header && defaultPayloadConverter.fromPayload<string>(header);
      const attributes = {
        ...runAttributes(info.workflowType, info.workflowExecution),
        'perennial.attempt': info.attempt,
      };
      return inSpan(`activity ${info.activityType}`, { kind: 'CONSUMER', parent, attributes }, () =>
        next(input),
      );
    },
  },
});
