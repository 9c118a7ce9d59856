import { currentTraceparent } from '@perennial/domain/platform/trace/context';
import { parseTraceparent } from '@perennial/domain/platform/trace/rules';
import { type Logger, pino, stdSerializers } from 'pino';

export type { Logger } from 'pino';

const secretFields = ['authorization', 'secret', 'password', 'token', 'email', 'phone', 'key'];

const traceFields = (): object => {
  const ids = parseTraceparent(currentTraceparent());
  return ids ? { trace_id: ids.traceId, span_id: ids.spanId } : {};
};

/** JSON lines on standard output; secrets and personal contacts never reach them. */
export const createLogger = (name: string, level: string): Logger =>
  pino({
    name,
    level,
    // The Temporal SDK logs under `error`, which would otherwise be written as `{}`.
    serializers: { err: stdSerializers.err, error: stdSerializers.err },
    mixin: traceFields,
    redact: { paths: secretFields.flatMap((f) => [f, `*.${f}`, `*.*.${f}`]), censor: '[redacted]' },
  });
