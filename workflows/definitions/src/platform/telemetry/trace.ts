/**
 * Carries a trace from a workflow's start, update or signal to the activities, children and signals that follow.
 * It adds only headers, which replay does not compare, and awaits nothing, so the order of commands is unchanged.
 */
import {
  formatTraceparent,
  parseTraceparent,
  traceHeader,
  type WorkflowSpan,
} from '@perennial/domain/platform/trace/rules';
import {
  defaultPayloadConverter,
  type Headers,
  proxySinks,
  type Sinks,
  type WorkflowInterceptors,
  workflowInfo,
} from '@temporalio/workflow';

export interface TraceSinks extends Sinks {
  trace: { span(span: WorkflowSpan): void };
}

/** A run may last a year. Its trace ends at the next timer, or else after this time. */
export const maxTraceMs = 600_000;

/** Passed between workflows, so that children and signals cannot extend a trace. */
const expiryHeader = 'trace-expires';

/** A header that another client has set may hold anything, and must not fail the workflow task. */
const read = (headers: Headers, name: string): unknown => {
  const payload = headers[name];
  try {
    return payload && defaultPayloadConverter.fromPayload(payload);
  } catch {
    return undefined;
  }
};

/** 64-bit FNV-1a. `Math.random` would shift the workflow's own random numbers, and a replay must find the same id. */
const spanIdOf = (seed: string): string =>
  [...seed]
    .reduce(
      (hash, c) => BigInt.asUintN(64, (hash ^ BigInt(c.charCodeAt(0))) * 0x100000001b3n),
      0xcbf29ce484222325n,
    )
    .toString(16)
    .padStart(16, '0');

export const traceInterceptors = (): WorkflowInterceptors => {
  let current: { traceparent: string; expiresAt: number } | undefined;
  let received = 0;

  const enter = (operation: string, headers: Headers): void => {
    received += 1;
    const parent = parseTraceparent(read(headers, traceHeader));
    current = undefined;
    if (!parent) return;
    const given = read(headers, expiryHeader);
    const expiresAt = typeof given === 'number' ? given : Date.now() + maxTraceMs;
    const { runId, workflowType } = workflowInfo();
    const spanId = spanIdOf(`${parent.spanId}/${runId}/${received}`);
    current = { traceparent: formatTraceparent({ ...parent, spanId }), expiresAt };
    const name = `workflow ${workflowType} ${operation}`;
    proxySinks<TraceSinks>().trace.span({
      name,
      parent: formatTraceparent(parent),
      spanId,
      startedAt: Date.now(),
    });
  };

  const pass = <Input extends { headers: Headers }>(input: Input): Input => {
    if (!current || Date.now() >= current.expiresAt) return input;
    const headers = {
      ...input.headers,
      [traceHeader]: defaultPayloadConverter.toPayload(current.traceparent),
      [expiryHeader]: defaultPayloadConverter.toPayload(current.expiresAt),
    };
    return { ...input, headers };
  };

  return {
    inbound: [
      {
        execute(input, next) {
          // A signal that came with the start has been handled already.
          if (!current || input.headers[traceHeader]) enter('start', input.headers);
          return next(input);
        },
        handleUpdate(input, next) {
          enter(`update ${input.name}`, input.headers);
          return next(input);
        },
        handleSignal(input, next) {
          enter(`signal ${input.signalName}`, input.headers);
          return next(input);
        },
      },
    ],
    outbound: [
      {
        scheduleActivity: (input, next) => next(pass(input)),
        scheduleLocalActivity: (input, next) => next(pass(input)),
        startChildWorkflowExecution: (input, next) => next(pass(input)),
        signalWorkflow: (input, next) => next(pass(input)),
      },
    ],
    internals: [
      {
        activate(input, next) {
          if (input.activation.jobs?.some((job) => job.fireTimer)) current = undefined;
          next(input);
        },
      },
    ],
  };
};
