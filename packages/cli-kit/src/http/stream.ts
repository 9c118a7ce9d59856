import { setTimeout as delay } from 'node:timers/promises';
import { backOffMs } from '@perennial/domain/time/back-off';
import { createParser } from 'eventsource-parser';
import { CliFailure, exitCode } from '../failure.ts';
import { t } from '../language.ts';
import { open, type Request } from './send.ts';

/** `id` is the last one that the stream has sent. */
export type ServerEvent = { event: string; data: string; id: string };

export type StreamState = 'live' | 'reconnecting';

export type StreamSource = Pick<Request, 'base' | 'path' | 'key' | 'headers' | 'signal'> & {
  /** Called when the connection is established and when it breaks. */
  onState: (state: StreamState) => void;
  /** First pause before reconnecting; it doubles up to 10 s. Default 500 ms. */
  retryMs?: number;
};

/** The service sends a comment every 15 s, so a longer silence means that the connection is dead. */
const silenceMs = 45_000;

/** Events of one connection, until it ends or times out. */
async function* eventsOf(source: StreamSource, lastId: string): AsyncGenerator<ServerEvent> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new Error(t('live.timeout'))), silenceMs);
  try {
    const response = await open({
      ...source,
      headers: {
        ...source.headers,
        accept: 'text/event-stream',
        ...(lastId !== '' && { 'last-event-id': lastId }),
      },
      signal: AbortSignal.any([source.signal, silence.signal]),
    });
    source.onState('live');
    let id = lastId;
    const events: ServerEvent[] = [];
    const parser = createParser({
      onId: (given) => {
        id = given;
      },
      onEvent: ({ event = 'message', data }) => events.push({ event, data, id }),
    });
    const decoder = new TextDecoder();
    for await (const chunk of response.body ?? []) {
      timer.refresh();
      parser.feed(decoder.decode(chunk, { stream: true }));
      yield* events.splice(0);
    }
  } finally {
    clearTimeout(timer);
  }
}

const isPermanent = (error: unknown): boolean =>
  error instanceof CliFailure && error.code !== exitCode.unavailable && error.code !== exitCode.limit;

/**
 * Yields each server-sent event once, across reconnects, until the signal fires.
 * @throws CliFailure if the first connection fails, or on an error that a retry would not change.
 */
export async function* liveEvents(source: StreamSource): AsyncGenerator<ServerEvent> {
  const { signal, retryMs = 500 } = source;
  let lastId = '';
  let connected = false;
  let failures = 0;
  const onState = (state: StreamState) => {
    connected ||= state === 'live';
    source.onState(state);
  };
  while (!signal.aborted) {
    try {
      for await (const event of eventsOf({ ...source, onState }, lastId)) {
        lastId = event.id;
        failures = 0;
        yield event;
      }
    } catch (error) {
      if (!signal.aborted && (!connected || isPermanent(error))) throw error;
    }
    if (signal.aborted) return;
    onState('reconnecting');
    await delay(backOffMs(failures, { firstMs: retryMs, maxMs: 10_000 }), undefined, { signal }).catch(
      (error: unknown) => {
        if (!signal.aborted) throw error;
      },
    );
    failures += 1;
  }
}
