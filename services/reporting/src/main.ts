/** Composition root of reporting: reads projections, writes nothing but what an auditor reads and what leaves as a file. */

import { openStore } from '@perennial/features/open-store';
import { openPrinter } from '@perennial/report-layout/page/printer';
import { createApp } from '@perennial/service-kit/app';
import { authenticate } from '@perennial/service-kit/auth';
import { createLogger } from '@perennial/service-kit/logger';
import { admitAuditors } from '@perennial/service-kit/may-auditor';
import { adoptDeclared, requireDeclared } from '@perennial/service-kit/may-declare';
import { proxyTrustOf } from '@perennial/service-kit/proxy-settings';
import { refusalNotes } from '@perennial/service-kit/refusals';
import { serve } from '@perennial/service-kit/serve';
import { checkAtStart, watchStore } from '@perennial/service-kit/start-checks';
import { startTracing } from '@perennial/service-kit/tracing';
import { createReporting } from './app.ts';
import { readSettings } from './env.ts';
import { shareReads } from './live/share-reads.ts';

const env = readSettings();
const logger = createLogger('reporting', env.LOG_LEVEL);
await startTracing('reporting', env, logger);
const store = openStore({ uri: env.MONGODB_URI });
await checkAtStart(logger, { MongoDB: store.checkSetUp });
watchStore(logger, store);
const stopping = new AbortController();
const printer = openPrinter(env.CHROMIUM_PATH);
const { app } = createApp({
  name: 'reporting',
  logger,
  now: Date.now,
  checks: { store: () => store.ping() },
  onRefused: refusalNotes({ record: store.securityEvents.record, now: Date.now, logger }),
});
const reporting = createReporting({
  store: { ...store, tickets: { ...store.tickets, changedSince: shareReads(store.tickets.changedSince) } },
  print: printer.print,
  now: Date.now,
  stopping: stopping.signal,
  onOutage: (err) => logger.warn({ err }, 'the change stream failed; live updates are interrupted'),
  onError: (err, requestId) => logger.error({ err, requestId }, 'request failed with an unexpected error'),
  admit: admitAuditors({ grants: store.auditGrants, now: Date.now }),
  auth: authenticate({
    findKey: store.keys.find,
    findSession: store.identity.sessions.find,
    origins: [new URL(env.CONSOLE_URL).origin],
    now: Date.now,
  }),
});
app.route('/', reporting);
adoptDeclared(app, reporting);
requireDeclared(app);
serve({
  fetch: app.fetch,
  host: env.HOST,
  port: env.PORT,
  proxies: proxyTrustOf(env),
  logger,
  onStopping: () => stopping.abort(),
  closers: [printer.close, () => store.close()],
});
