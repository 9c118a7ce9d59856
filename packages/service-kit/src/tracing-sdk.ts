/** The OpenTelemetry SDK. It is not registered globally, so libraries cannot add spans with data that we have not chosen. */
import { hostname } from 'node:os';
import { type Attributes, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { resourceFromAttributes } from '@opentelemetry/resources';
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  RandomIdGenerator,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import { formatTraceparent, parseTraceparent } from '@perennial/domain/platform/trace/rules';
import type { Logger } from './logger.ts';

export type SpanOptions = {
  /** A `traceparent`. An invalid one is ignored. */
  parent?: string | undefined;
  kind?: keyof typeof SpanKind;
  attributes?: Attributes;
  /** For a span whose children already name it. */
  spanId?: string;
  /** Epoch ms. Default: now. */
  startedAt?: number;
};

export type OpenSpan = {
  traceparent: string;
  set: (attributes: Attributes) => void;
  fail: (errorType: string) => void;
  end: () => void;
};

export type Tracing = {
  start: (name: string, options: SpanOptions) => OpenSpan;
  shutdown: () => Promise<void>;
};

type Options = { service: string; endpoint: string; ratio: number; logger: Pick<Logger, 'warn'> };

/** Logs the first failure of each outage of the collector. */
const exporterTo = ({ endpoint, logger }: Options): SpanExporter => {
  const otlp = new OTLPTraceExporter({ url: `${endpoint}/v1/traces` });
  let failing = false;
  return {
    export: (spans, done) =>
      otlp.export(spans, (result) => {
        if (result.error && !failing)
          logger.warn(
            { error: result.error.message },
            'failed to export spans; check OTEL_EXPORTER_OTLP_ENDPOINT. Spans are dropped until it responds',
          );
        failing = result.error !== undefined;
        done(result);
      }),
    shutdown: () => otlp.shutdown(),
  };
};

export const openTracing = (options: Options): Tracing => {
  const random = new RandomIdGenerator();
  let givenId: string | undefined;
  const provider = new TracerProvider({
    resource: resourceFromAttributes({
      'service.name': `perennial-${options.service}`,
      'service.instance.id': `${hostname()}:${process.pid}`,
    }),
    sampler: new ParentBasedSampler({ root: new TraceIdRatioBasedSampler(options.ratio) }),
    idGenerator: {
      generateTraceId: () => random.generateTraceId(),
      generateSpanId: () => givenId ?? random.generateSpanId(),
    },
    spanProcessors: [new BatchSpanProcessor({ exporter: exporterTo(options), scheduledDelayMillis: 1_000 })],
  });
  const tracer = provider.getTracer('perennial');
  return {
    start(name, { parent, kind = 'INTERNAL', attributes = {}, spanId, startedAt }) {
      const ids = parseTraceparent(parent);
      givenId = spanId;
      const span = tracer.startSpan(
        name,
        { kind: SpanKind[kind], attributes, ...(startedAt === undefined ? {} : { startTime: startedAt }) },
        ids ? trace.setSpanContext(ROOT_CONTEXT, { ...ids, isRemote: true }) : ROOT_CONTEXT,
      );
      return {
        traceparent: formatTraceparent(span.spanContext()),
        set: (more) => void span.setAttributes(more),
        fail: (type) => void span.setAttribute('error.type', type).setStatus({ code: SpanStatusCode.ERROR }),
        end: () => span.end(),
      };
    },
    // The exporter has logged the failure.
    shutdown: () => provider.shutdown().catch(() => undefined),
  };
};
