import { DomainError } from '@perennial/domain/errors';
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from '@prometheus-io/client';

export type Metrics = {
  registry: Registry;
  requests: Histogram<'method' | 'route' | 'status'>;
  /** Further metrics in the text format, such as the Temporal SDK's. */
  sources: (() => Promise<string>)[];
};

let ofProcess: Registry | undefined;

/** Collected once, because the collectors' timers and observers cannot be stopped. */
const processMetrics = (): Registry => {
  if (!ofProcess) {
    ofProcess = new Registry();
    collectDefaultMetrics({ register: ofProcess });
  }
  return ofProcess;
};

/** A registry of its own for each app, so that two apps in one process do not clash. */
export const createMetrics = (service: string): Metrics => {
  const registry = Registry.merge([processMetrics()]);
  registry.setDefaultLabels({ service });
  const requests = new Histogram({
    name: 'http_request_duration_seconds',
    help: 'Time to answer, by route pattern and status',
    labelNames: ['method', 'route', 'status'],
    buckets: [0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    registers: [registry],
  });
  return { registry, requests, sources: [] };
};

/** The response of `/metrics`. */
export const scrape = async ({ registry, sources }: Metrics): Promise<Response> => {
  const parts = await Promise.all([registry.metrics(), ...sources.map((read) => read())]);
  return new Response(parts.join('\n'), { headers: { 'Content-Type': registry.contentType } });
};

/** An outage of the store must not take the process's other metrics with it. */
const nanInOutage = (e: unknown): number => {
  if (e instanceof DomainError && e.code === 'store.unavailable') return Number.NaN;
  throw e;
};

/** A counter of the service's own. */
export const createCounter = <L extends string>(
  { registry }: Metrics,
  name: string,
  help: string,
  labelNames: L[],
) => new Counter<L>({ name, help, labelNames, registers: [registry] });

/** A gauge that is read on each scrape of `/metrics`. It is NaN while the store is unavailable. */
export const createGauge = ({ registry }: Metrics, name: string, help: string, read: () => Promise<number>) =>
  new Gauge({
    name,
    help,
    registers: [registry],
    async collect() {
      this.set(await read().catch(nanInOutage));
    },
  });

/** Like `createGauge`, with one series for each key of `reads`. */
export const createGauges = (
  { registry }: Metrics,
  { name, help, label }: { name: string; help: string; label: string },
  reads: Record<string, () => Promise<number>>,
) =>
  new Gauge({
    name,
    help,
    labelNames: [label],
    registers: [registry],
    async collect() {
      await Promise.all(
        Object.entries(reads).map(async ([key, read]) =>
          this.set({ [label]: key }, await read().catch(nanInOutage)),
        ),
      );
    },
  });
