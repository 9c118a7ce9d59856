import type { Logger } from '@perennial/service-kit/logger';
import { Runtime, type RuntimeOptions } from '@temporalio/worker';
import getPort from 'get-port';

const host = '127.0.0.1';
const latenessBuckets = [0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3_600];

const install = async (service: string, options: RuntimeOptions, attempts = 3): Promise<string> => {
  const bindAddress = `${host}:${await getPort({ host })}`;
  const prometheus = {
    bindAddress,
    countersTotalSuffix: true,
    unitSuffix: true,
    useSecondsForDurations: true,
    histogramBucketOverrides: { timer_lateness_seconds: latenessBuckets },
  };
  try {
    Runtime.install({
      ...options,
      telemetryOptions: { metrics: { prometheus, globalTags: { service }, attachServiceName: false } },
    });
    return bindAddress;
  } catch (e) {
    // Another process may have taken the port meanwhile.
    if (attempts === 1) throw e;
    return install(service, options, attempts - 1);
  }
};

/** Installs the SDK's runtime. Returns a function that reads its metrics in the text format. */
export const installRuntime = async (
  service: string,
  options: RuntimeOptions,
  logger: Logger,
): Promise<() => Promise<string>> => {
  const address = await install(service, options);
  return async () => {
    try {
      return await (await fetch(`http://${address}/metrics`, { signal: AbortSignal.timeout(3_000) })).text();
    } catch (err) {
      logger.warn({ err }, "failed to read the Temporal SDK's metrics");
      return '';
    }
  };
};
