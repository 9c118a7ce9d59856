/** Composition root of intake: the API, and the relay that starts workflows. */

import { randomUUID } from 'node:crypto';
import { systemDns } from '@perennial/channels/email/verify';
import { guardedFetch } from '@perennial/channels/guarded-fetch';
import { setOutboundProxy } from '@perennial/channels/outbound-proxy';
import { wecomApi } from '@perennial/channels/wecom/api';
import { runCommander } from '@perennial/features/customers/recovery/run-commander';
import { runWatchdog } from '@perennial/features/customers/recovery/watchdog/watchdog';
import { agentLinkRelay } from '@perennial/features/delivery/agent/api/links';
import { converse } from '@perennial/features/desk/chat/actions/converse';
import { drainInbound } from '@perennial/features/desk/inbound/actions/drain';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { deliveryWriter } from '@perennial/features/desk/ticket/notices/expand';
import { runKfSync } from '@perennial/features/desk/wecom/actions/kf-sync';
import { openStore } from '@perennial/features/open-store';
import { openAnchors } from '@perennial/features/platform/audit/actions/open-anchors';
import { runSealer } from '@perennial/features/platform/audit/actions/sealer';
import { sendOnce } from '@perennial/features/platform/flow/send-once';
import { createIdentity } from '@perennial/features/platform/identity/api/identity';
import { intakeWork } from '@perennial/features/registry/intake';
import type { Store } from '@perennial/features/store';
import { openPrinter } from '@perennial/report-layout/page/printer';
import { createLogger } from '@perennial/service-kit/logger';
import { poll, setPollPause } from '@perennial/service-kit/poll';
import { proxyTrustOf } from '@perennial/service-kit/proxy-settings';
import { serve } from '@perennial/service-kit/serve';
import { checkAtStart, watchStore } from '@perennial/service-kit/start-checks';
import { startTracing } from '@perennial/service-kit/tracing';
import { activeEveryMs } from '@perennial/store/platform/health/repository';
import { openAuthDatabase } from '@perennial/store/platform/identity/auth-database';
import { serviceKeyRing } from '@perennial/store/platform/master-key/file';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { checkNamespace } from '@perennial/temporal/check-namespace';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import { commandApproval } from '@perennial/temporal/command-approval';
import { commandSite } from '@perennial/temporal/command-upgrade';
import { connectTemporal } from '@perennial/temporal/connect';
import { runErpQueries } from '@perennial/temporal/erp-query';
import { isTransient } from '@perennial/temporal/failures';
import { highestStarted } from '@perennial/temporal/highest-started';
import { watchHoldUps } from '@perennial/temporal/hold-ups';
import { inspectWorkflow } from '@perennial/temporal/inspect';
import { runDiagnosis } from '@perennial/temporal/run-diagnosis';
import { runMigrationJob } from '@perennial/temporal/run-migration-job';
import { startJob } from '@perennial/temporal/start-job';
import { testSite, tryCheck } from '@perennial/temporal/try-check';
import { listWorkers } from '@perennial/temporal/workers';
import { createIntake, type IntakeOptions } from './app.ts';
import { readSettings } from './env.ts';
import { runRelay } from './relay/relay.ts';
import { startRow } from './relay/start-row.ts';
import { temporalCheck } from './temporal-check.ts';

const env = readSettings();
// Only `perennial up` passes it.
const demoDir = process.argv[2] === '--demo' ? process.argv[3] : undefined;
setOutboundProxy(env);
setPollPause(env);
const logger = createLogger('intake', env.LOG_LEVEL);
await startTracing('intake', env, logger);
const { anchors, mirror, close: closeAnchors } = await openAnchors(env, logger);
const master = serviceKeyRing(env);
const store: Store = openStore({
  uri: env.MONGODB_URI,
  masterKey: master,
  deliveriesOf: deliveryWriter(
    () => ({ store, master, now: Date.now, intakeUrl: env.INTAKE_URL, consoleUrl: env.CONSOLE_URL }),
    logger,
  ),
  numbers: {
    anchors: env.AUDIT_ANCHORS,
    mirror,
    highestStarted: (series, from): Promise<number> => highestStarted(client, series, from),
    onError: (err, message) => logger.warn({ err }, message),
  },
});
const database = openAuthDatabase(env.MONGODB_URI);
const warnOfKey = (key: string): void =>
  logger.error({ key }, 'failed to decrypt a payload: its key is missing; restore the key');
const displayOf = vendorDisplays(store);
// Lazy: tickets are taken while Temporal is down.
const { client, connection, namespace } = await connectTemporal({
  lazy: true,
  dataConverter: encryptingConverter(store.dataKeys, warnOfKey, env.PAYLOAD_ENCRYPTION === 'on'),
});
await checkAtStart(logger, {
  MongoDB: store.checkSetUp,
  Temporal: () => checkNamespace({ connection, namespace }),
});
watchStore(logger, store, { unlocks: true });
const relay = runRelay({
  store,
  start: startRow(client, env.INTAKE_URL, { heartbeatMs: env.MIGRATION_HEARTBEAT_MS, displayOf }),
  startJob: (kind, job) => startJob(client, kind, job),
  isTransient,
  now: Date.now,
  logger,
});
const indexer = poll({
  work: () => store.search.indexIfDue(),
  wakeUps: store.queues.wakeUps('jobs'),
  batchMs: 500,
  intervalMs: 500,
  onError: (err) => logger.warn({ err }, 'failed to update the search index; will retry'),
});
const command = ticketCommander(client, store);
const sealer =
  env.AUDIT_SEALER === 'intake' ? runSealer({ ...store, store, master, anchors, logger }) : undefined;
const runs = runCommander({ store, client, dryRun: false, intakeUrl: env.INTAKE_URL }, (finding) =>
  logger.warn(finding, 'a command found its workflow lost'),
);
const identity = createIdentity({
  store,
  database: database.db,
  secret: env.AUTH_SECRET,
  self: env.INTAKE_URL,
  pages: { home: `${env.CONSOLE_URL}/`, secondFactorPage: `${env.INTAKE_URL}/sign-in#second-factor` },
  fetch: guardedFetch({ allow: env.PERENNIAL_WEBHOOK_ALLOW }),
  now: Date.now,
  linkPage: `${env.INTAKE_URL}/accept`,
  passkeyRpId: env.PASSKEY_RP_ID,
  origins: [env.CONSOLE_URL, env.INTAKE_URL].map((url) => new URL(url).origin),
});
const stopping = new AbortController();
const printer = openPrinter(env.CHROMIUM_PATH);
const deps: IntakeOptions = {
  store,
  identity,
  approvals: {
    verifyStepUp: identity.verifyStepUp,
    command: (update) => sendOnce(store, update.workflowId, update.id, () => commandApproval(client, update)),
  },
  migrations: {
    command: (workflowId, given) =>
      sendOnce(store, workflowId, given.id, () => runs.migration(workflowId, given)),
    runJob: (job) => runMigrationJob(client, job),
    holdUps: watchHoldUps(client),
    stopping: stopping.signal,
  },
  upgrades: {
    command: (workflowId, given) =>
      sendOnce(store, workflowId, given.id, () => runs.upgrade(workflowId, given)),
    commandSite: (site, given) =>
      sendOnce(store, site.record.workflow.id, given.id, async () =>
        commandSite(client, { ...site, display: await displayOf(site.record.tenant) }, given),
      ),
    stopping: stopping.signal,
  },
  runDiagnosis: (run, waitMs) => runDiagnosis(client, run, waitMs),
  converse: (message, sender) => converse(deps, message, sender),
  onCheckResults: async (of, results) => {
    for (const work of intakeWork) await work.onCheckResults?.(store, of, results);
  },
  runQueries: (batch) => runErpQueries(client, batch),
  testSite: (request) => testSite(client, request),
  tryCheck: (request) => tryCheck(client, request),
  print: printer.print,
  command,
  master,
  anchors,
  resolveTxt: systemDns(),
  webhookAllow: env.PERENNIAL_WEBHOOK_ALLOW,
  // WeCom callbacks are to be answered within a second.
  clickWaitMs: 400,
  siteAllow: env.PERENNIAL_SITE_ALLOW,
  now: Date.now,
  logger,
  urls: {
    self: env.INTAKE_URL,
    console: env.CONSOLE_URL,
    namespace,
    ...(env.TEMPORAL_UI_URL ? { temporalUi: env.TEMPORAL_UI_URL } : {}),
  },
  latestRun: async (workflowId) => (await inspectWorkflow(client, workflowId))?.runId,
  workers: () => listWorkers({ connection, namespace }),
  softChecks: { temporal: temporalCheck({ connection, namespace }) },
};
const app = createIntake({ ...deps, demoDir });
const inbound = poll({
  work: () => drainInbound(deps).then(() => store.queues.dueInMs('inbound')),
  wakeUps: store.queues.wakeUps('inbound'),
  intervalMs: 250,
  onError: (err) => logger.warn({ err }, 'failed to read the inbound queue; will retry'),
});
const liveness = poll({
  work: () => store.health.markActive('intake').then(() => false),
  intervalMs: activeEveryMs,
  onError: (err) => logger.warn({ err }, 'failed to record that intake is active; will retry'),
});
const watchdog =
  env.WATCHDOG === 'on'
    ? runWatchdog({
        store,
        client,
        dryRun: false,
        intakeUrl: env.INTAKE_URL,
        consoleUrl: env.CONSOLE_URL,
        now: Date.now,
        logger,
      })
    : undefined;
const kfSync = runKfSync({ ...deps, api: wecomApi(env.PERENNIAL_WEBHOOK_ALLOW), holder: randomUUID() });
serve({
  fetch: app.fetch,
  host: env.HOST,
  port: env.PORT,
  proxies: proxyTrustOf(env),
  logger,
  upgrades: agentLinkRelay({ store, now: Date.now, logger }),
  onStopping: () => stopping.abort(),
  closers: [
    liveness.stop,
    async () => watchdog?.stop(),
    kfSync.stop,
    inbound.stop,
    relay.stop,
    indexer.stop,
    async () => sealer?.stop(),
    () => connection.close(),
    printer.close,
    database.close,
    closeAnchors,
    () => store.close(),
  ],
});
