/** Composition root of notification: the dispatcher, the mailbox listener, and the API to what it sent. */

import { addressOf } from '@perennial/channels/email';
import { systemDns } from '@perennial/channels/email/verify';
import { setOutboundProxy } from '@perennial/channels/outbound-proxy';
import { providerChannels } from '@perennial/channels/providers';
import { createChannels } from '@perennial/channels/registry';
import { openStore } from '@perennial/features/open-store';
import { createLogger } from '@perennial/service-kit/logger';
import { setPollPause } from '@perennial/service-kit/poll';
import { proxyTrustOf } from '@perennial/service-kit/proxy-settings';
import { serve } from '@perennial/service-kit/serve';
import { checkAtStart, watchStore } from '@perennial/service-kit/start-checks';
import { startTracing } from '@perennial/service-kit/tracing';
import { serviceKeyRing } from '@perennial/store/platform/master-key/file';
import { createNotification } from './app.ts';
import { runDispatcher } from './dispatch/dispatch.ts';
import { mailRate } from './dispatch/mail-rate.ts';
import { composeMail } from './email/compose.ts';
import { runMailboxes } from './email/listen.ts';
import { readSettings } from './env.ts';
import { runChannelAlerts } from './health/channel-alerts.ts';
import { runDeadMansSwitch } from './health/dead-mans-switch.ts';
import { watchDesk } from './health/watch.ts';
import { webhookTarget } from './webhook-target.ts';

const env = readSettings();
setOutboundProxy(env);
setPollPause(env);
const logger = createLogger('notification', env.LOG_LEVEL);
await startTracing('notification', env, logger);
const master = serviceKeyRing(env);
const store = openStore({ uri: env.MONGODB_URI, masterKey: master });
await checkAtStart(logger, { MongoDB: store.checkSetUp });
watchStore(logger, store);
const { channels, close } = createChannels({
  smtpUrl: env.SMTP_URL,
  from: env.MAIL_FROM,
  compose: composeMail({
    store,
    master,
    replyTo: env.MAIL_REPLY_TO ?? addressOf(env.MAIL_FROM),
    origins: [env.CONSOLE_URL, env.INTAKE_URL].map((url) => new URL(url).origin),
  }),
  target: webhookTarget(store),
  allow: env.PERENNIAL_WEBHOOK_ALLOW,
});
const { app, metrics } = createNotification({
  store,
  now: Date.now,
  logger,
  origins: [new URL(env.CONSOLE_URL).origin],
});
const { hooks, idleMs } = watchDesk(metrics, store.health, Date.now);
const dispatcher = runDispatcher({
  store,
  channels: { ...channels, ...providerChannels(store, env.PERENNIAL_WEBHOOK_ALLOW) },
  logger,
  now: Date.now,
  intakeUrl: env.INTAKE_URL,
  consoleUrl: env.CONSOLE_URL,
  ...(env.SMTP_MAX_PER_MINUTE && { mailRate: mailRate(env.SMTP_MAX_PER_MINUTE) }),
  master,
  ...hooks,
});
const deadMansSwitch =
  env.DEAD_MANS_SWITCH_URL === undefined
    ? undefined
    : runDeadMansSwitch({ url: env.DEAD_MANS_SWITCH_URL, idleMs, logger });
const mailboxes = runMailboxes({
  store,
  logger,
  now: Date.now,
  master,
  resolveTxt: systemDns(),
  allow: env.PERENNIAL_WEBHOOK_ALLOW,
});
const channelAlerts = runChannelAlerts({ store, logger, now: Date.now });
serve({
  fetch: app.fetch,
  host: env.HOST,
  port: env.PORT,
  proxies: proxyTrustOf(env),
  logger,
  closers: [
    mailboxes.stop,
    channelAlerts.stop,
    dispatcher.stop,
    async () => deadMansSwitch?.stop(),
    async () => close(),
    () => store.close(),
  ],
});
