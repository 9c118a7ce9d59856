/** Spans. Until `startTracing` is given an endpoint, the OpenTelemetry SDK is not loaded and `inSpan` only calls its work. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Attributes } from '@opentelemetry/api';
import { DomainError } from '@perennial/domain/errors';
import { currentTraceparent, withTraceparent } from '@perennial/domain/platform/trace/context';
import type { Logger } from './logger.ts';
import type { OpenSpan, SpanOptions, Tracing } from './tracing-sdk.ts';

export type TracingSettings = {
  OTEL_EXPORTER_OTLP_ENDPOINT?: string | undefined;
  OTEL_TRACES_SAMPLER_ARG: number;
};

let tracing: Tracing | undefined;

export const isTracing = (): boolean => tracing !== undefined;

export const startTracing = async (
  service: string,
  { OTEL_EXPORTER_OTLP_ENDPOINT: endpoint, OTEL_TRACES_SAMPLER_ARG: ratio }: TracingSettings,
  logger: Pick<Logger, 'warn'>,
): Promise<void> => {
  if (endpoint === undefined) return;
  const { openTracing } = await import('./tracing-sdk.ts');
  tracing = openTracing({ service, endpoint, ratio, logger });
};

/** Exports the remaining spans. An unreachable collector delays the exit by at most 2 s. */
export const stopTracing = async (): Promise<void> => {
  const stopping = tracing;
  tracing = undefined;
  if (stopping) await Promise.race([stopping.shutdown(), wait(2_000, undefined, { ref: false })]);
};

/** Messages and stacks may quote users' data, so a span gets only the error's code or class. */
const errorType = (e: unknown): string =>
  e instanceof DomainError ? e.code : e instanceof Error ? e.constructor.name : 'unknown';

export type Span = { set: (attributes: Attributes) => void; fail: (error: unknown) => void };

const noSpan: Span = { set: () => {}, fail: () => {} };

const runIn = async <T>(open: OpenSpan, work: (span: Span) => Promise<T>): Promise<T> => {
  const span: Span = { set: open.set, fail: (e) => open.fail(typeof e === 'string' ? e : errorType(e)) };
  try {
    return await withTraceparent(open.traceparent, () => work(span));
  } catch (e) {
    open.fail(errorType(e));
    throw e;
  } finally {
    open.end();
  }
};

/**
 * Runs `work` in a span: a child of `parent` or of the current span, or else the root of a new trace.
 * The name and attributes must hold nothing that a user has typed.
 */
export const inSpan = <T>(
  name: string,
  options: SpanOptions,
  work: (span: Span) => Promise<T>,
): Promise<T> =>
  tracing
    ? runIn(tracing.start(name, { ...options, parent: options.parent ?? currentTraceparent() }), work)
    : work(noSpan);

/** Exports a span that ends now. */
export const recordSpan = (name: string, options: SpanOptions): void => tracing?.start(name, options).end();

/** Only record numbers are safe to export: the ids of other workflows may name a person, a site or a table. */
export const workflowIdAttribute = (workflowId = ''): Attributes =>
  /^(ticket|approval|migration|upgrade)\/[^/]+\/[A-Z]+-[\d-]+$/.test(workflowId)
    ? { 'temporal.workflow.id': workflowId }
    : {};
