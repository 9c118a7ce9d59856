/** What every process with workers is made of: store, Temporal, keys of payloads, health, and an end without haste. */

import { setOutboundProxy } from '@perennial/channels/outbound-proxy';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { BackgroundWork, LoopDeps } from '@perennial/features/background';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { openStore } from '@perennial/features/open-store';
import { openAnchors } from '@perennial/features/platform/audit/actions/open-anchors';
import { runSealer } from '@perennial/features/platform/audit/actions/sealer';
import { createApp } from '@perennial/service-kit/app';
import { createLogger, type Logger } from '@perennial/service-kit/logger';
import { createGauge } from '@perennial/service-kit/metrics';
import { setPollPause } from '@perennial/service-kit/poll';
import { serve } from '@perennial/service-kit/serve';
import { checkAtStart, watchStore } from '@perennial/service-kit/start-checks';
import { startTracing } from '@perennial/service-kit/tracing';
import { serviceKeyRing } from '@perennial/store/platform/master-key/file';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import { connectTemporal, temporalOptions } from '@perennial/temporal/connect';
import { highestStarted } from '@perennial/temporal/highest-started';
import { DefaultLogger, NativeConnection, type Worker } from '@temporalio/worker';
import { openConnections } from './connections/open.ts';
import { readSettings, sealerAnchors, secretsFrom } from './env.ts';
import type { WorkerDeps } from './options.ts';
import { loadKeys, patientRing } from './patient-keys.ts';
import { markActive } from './telemetry/mark-active.ts';
import { installRuntime } from './telemetry/sdk-metrics.ts';

/** Serves until told to stop. `create` makes the workers once everything they stand on is there. */
export const runProcess = async (
  name: 'worker' | 'copy-worker',
  create: (deps: WorkerDeps & { logger: Logger }) => Promise<Worker[]>,
  modules: readonly BackgroundWork[] = [],
): Promise<void> => {
  const env = readSettings();
  setOutboundProxy(env);
  setPollPause(env);
  const logger = createLogger(name, env.LOG_LEVEL);
  await startTracing(name, env, logger);
  const temporal = await connectTemporal({ lazy: true });
  const outside = await openAnchors(env, logger);
  const master = serviceKeyRing(env);
  const store = openStore({
    uri: env.MONGODB_URI,
    masterKey: master,
    numbers: {
      anchors: env.AUDIT_ANCHORS,
      mirror: outside.mirror,
      highestStarted: (series, from) => highestStarted(temporal.client, series, from),
      onError: (err, message) => logger.warn({ err }, message),
    },
  });
  await checkAtStart(logger, { MongoDB: store.checkSetUp });
  watchStore(logger, store, { unlocks: name === 'worker' });
  const anchors = name === 'worker' ? sealerAnchors(env.AUDIT_SEALER, outside.anchors) : undefined;
  const sealer = anchors === undefined ? undefined : runSealer({ ...store, store, master, anchors, logger });
  const { namespace, ...connectionOptions } = temporalOptions();

  // What the SDK says goes the way of our own log; the process is stopped in one place, by `serve`.
  const sdkLogger = new DefaultLogger('WARN', ({ level, message, meta }) =>
    logger[level === 'ERROR' ? 'error' : 'warn']({ ...meta }, message),
  );
  const sdkMetrics = await installRuntime(name, { logger: sdkLogger, shutdownSignals: [] }, logger);
  let missingKeys = 0;
  const dataConverter = encryptingConverter(
    patientRing(store.dataKeys),
    (key) => {
      missingKeys += 1;
      logger.error(
        { key },
        'failed to decrypt a payload: its key is missing; the task waits until the key is restored',
      );
    },
    env.PAYLOAD_ENCRYPTION === 'on',
  );
  await loadKeys(store.dataKeys, logger);
  const connection = await NativeConnection.connect(connectionOptions);
  const { client, connection: commands } = await connectTemporal({ lazy: true, dataConverter });
  const connectors: ConnectorHost = {
    resolveSecret: secretsFrom(store.secrets, env.PERENNIAL_ENV_ALLOW),
    commands: env.PERENNIAL_COMMANDS,
    siteAllow: env.PERENNIAL_SITE_ALLOW,
    siteFolders: env.PERENNIAL_SITE_FOLDERS,
    agentBox: ({ tenant, site, agent }) => ({
      give: (task) => store.agentTasks.give(tenant, { agent, site }, task),
      look: (task) => store.agentTasks.look(tenant, task),
    }),
  };
  const connections = openConnections(env, store, connectors, logger);
  const workers = await create({
    connection,
    namespace,
    maxCachedWorkflows: env.WORKER_CACHED_WORKFLOWS,
    buildId: env.WORKER_BUILD_ID,
    dataConverter,
    store,
    logger,
    paging: { consoleUrl: env.CONSOLE_URL, allow: env.PERENNIAL_WEBHOOK_ALLOW },
    connectors,
    resolveConnection: connections.resolve,
    activityInterceptors: name === 'worker' ? [markActive(store.health, logger)] : [],
  });
  const loopDeps: LoopDeps = {
    store,
    connectors,
    logger,
    now: Date.now,
    command: ticketCommander(client, store),
  };
  const loops = modules.flatMap((work) => work.startLoop?.(loopDeps) ?? []);
  const running = Promise.all(workers.map((worker) => worker.run()));
  running.catch((err: unknown) => {
    logger.fatal({ err }, 'the worker failed and is stopping');
    process.exit(1);
  });

  const { app, metrics } = createApp({
    name,
    logger,
    now: Date.now,
    checks: {
      store: () => store.ping(),
      workers: async () => {
        const idle = workers.filter((w) => w.getState() !== 'RUNNING').length;
        if (idle > 0) throw new Error(`${idle} of ${workers.length} workers are not running`);
      },
    },
  });
  metrics.sources.push(sdkMetrics);
  createGauge(
    metrics,
    'payload_keys_missing_total',
    'Payloads met since the start whose key was not in the key ring',
    async () => missingKeys,
  );
  serve({
    fetch: app.fetch,
    host: env.HOST,
    port: env.PORT,
    logger,
    upgrades: connections.upgrades,
    closers: [
      ...loops.map((loop) => loop.stop),
      async () => {
        for (const worker of workers) if (worker.getState() === 'RUNNING') worker.shutdown();
        await running;
      },
      connections.close,
      async () => sealer?.stop(),
      () => connection.close(),
      () => commands.close(),
      () => temporal.connection.close(),
      outside.close,
      () => store.close(),
    ],
  });
};
