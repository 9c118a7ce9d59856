import { localizeFindings } from '@perennial/messages/findings';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import type { ViewOf } from '@perennial/service-kit/response';
import { toResponse } from '@perennial/service-kit/to-response';
import type { Context } from 'hono';
import { streamSSE } from 'hono/streaming';
import type { z } from 'zod';
import { runChanges, type Watchable } from './run-changes.ts';

/** Below the idle limits of usual proxies. */
const heartbeatMs = 15_000;

type Live<R, Schema> = {
  /** May return undefined briefly while a read model is rebuilt. */
  read: () => Promise<R | undefined>;
  /** The route's `response`. */
  schema: Schema;
  shown: (run: R) => Promise<ViewOf<Schema>>;
  respond: (view: ViewOf<Schema>) => Response;
  /** Ends the progress streams. */
  stopping: AbortSignal | undefined;
};

/**
 * Responds with a run's progress. With `Accept: text/event-stream` it sends `progress` at each change and `end` when
 * the run ends.
 */
export const answerLive = async <R extends Watchable & { rev: number }, Schema extends z.ZodType>(
  c: Context,
  now: R,
  { read, schema, shown, respond, stopping }: Live<R, Schema>,
): Promise<Response> => {
  if (!c.req.header('Accept')?.includes('text/event-stream')) return respond(await shown(now));
  // Stops nginx from buffering the stream.
  c.header('X-Accel-Buffering', 'no');
  return streamSSE(c, async (stream) => {
    const gone = new AbortController();
    stream.onAbort(() => gone.abort());
    const signal = AbortSignal.any([gone.signal, ...(stopping ? [stopping] : [])]);
    const heartbeat = setInterval(() => void stream.write(': heartbeat\n\n'), heartbeatMs);
    try {
      for await (const next of runChanges<R>({ read, signal })) {
        const progress = toResponse(schema, await shown(next));
        await stream.writeSSE({
          id: String(next.rev),
          event: 'progress',
          data: JSON.stringify(localizeFindings(progress, localeOf(c), surfaceOf(c))),
        });
        if (next.outcome) await stream.writeSSE({ event: 'end', data: JSON.stringify(next.outcome) });
      }
    } finally {
      clearInterval(heartbeat);
    }
  });
};
