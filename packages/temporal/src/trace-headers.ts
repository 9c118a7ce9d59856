import { currentTraceparent } from '@perennial/domain/platform/trace/context';
import { traceHeader } from '@perennial/domain/platform/trace/rules';
import type { WorkflowClientInterceptor } from '@temporalio/client';
import { defaultPayloadConverter, type Headers } from '@temporalio/common';

const withTrace = <Input extends { headers: Headers }>(input: Input): Input => {
  const traceparent = currentTraceparent();
  if (traceparent === undefined) return input;
  return {
    ...input,
    headers: { ...input.headers, [traceHeader]: defaultPayloadConverter.toPayload(traceparent) },
  };
};

/** Passes the current trace to the workflow. Headers are not encrypted; this one holds only random ids. */
export const traceHeaders: WorkflowClientInterceptor = {
  startWithDetails: (input, next) => next(withTrace(input)),
  startUpdate: (input, next) => next(withTrace(input)),
  signal: (input, next) => next(withTrace(input)),
  signalWithStart: (input, next) => next(withTrace(input)),
};
