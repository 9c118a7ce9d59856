/** The SDK calls `interceptors` once for each run, so the state of these closures belongs to one run. */
import type { WorkflowInterceptorsFactory } from '@temporalio/workflow';
import { timerInterceptors } from './timer-lateness.ts';
import { traceInterceptors } from './trace.ts';

export const interceptors: WorkflowInterceptorsFactory = () => {
  const all = [traceInterceptors(), timerInterceptors()];
  return {
    inbound: all.flatMap(({ inbound = [] }) => inbound),
    outbound: all.flatMap(({ outbound = [] }) => outbound),
    internals: all.flatMap(({ internals = [] }) => internals),
  };
};
