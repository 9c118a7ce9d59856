/** W3C Trace Context, as far as workflow code needs it too. */

export type TraceIds = { traceId: string; spanId: string; traceFlags: number };

/** The name of the HTTP header, and of the Temporal header. */
export const traceHeader = 'traceparent';

/** Returns undefined for anything but a valid version 00 header. */
export const parseTraceparent = (text: unknown): TraceIds | undefined => {
  const match =
    typeof text === 'string' && /^00-(?!0{32})([\da-f]{32})-(?!0{16})([\da-f]{16})-([\da-f]{2})$/.exec(text);
  if (!match) return undefined;
  const [, traceId = '', spanId = '', flags = ''] = match;
  return { traceId, spanId, traceFlags: Number.parseInt(flags, 16) & 1 };
};

export const formatTraceparent = ({ traceId, spanId, traceFlags }: TraceIds): string =>
  `00-${traceId}-${spanId}-0${traceFlags & 1}`;

/** A workflow's handling of its start, an update or a signal. The worker exports it when the workflow task ends. */
export type WorkflowSpan = { name: string; parent: string; spanId: string; startedAt: number };
